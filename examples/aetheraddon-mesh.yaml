# Runs a custom agent image that includes your own mesh. See docs/development/aether.md.
apiVersion: 5spot.finos.org/v1alpha1
kind: AetherAddon
metadata:
  name: aether
  namespace: default
spec:
  clusterSelector:
    matchLabels: {aether: "yes"}
  images: {agent: "registry.example.com/team/aether-agent:mesh-1"}
  patches:                             # Adds NET_ADMIN and SYS_ADMIN, which the agent needs to enter a Pod's network namespace.
  - patch: |-
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: aether-agent, namespace: aether-system}
      spec:
        template:
          spec:
            containers:
            - name: aether-agent
              securityContext:
                capabilities: {drop: [ALL], add: [CHOWN, DAC_OVERRIDE, NET_ADMIN, SYS_ADMIN]}
