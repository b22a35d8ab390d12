# A Machine that runs Talos. See docs/how-to/providers.md.
# Reference the infrastructure template of a working pool.
apiVersion: 5spot.finos.org/v1alpha1
kind: ScheduledMachine
metadata:
  name: my-talos-office
spec:
  clusterName: my-talos
  schedule:
    timezone: Europe/Berlin
    windows:
    - {days: [mon-fri], start: "08:00", end: "18:00"}
  nodeTaints:
  - {key: workload, value: batch, effect: NoSchedule}
  holdUntilTainted: true   # Optional. See docs/how-to/register-held-nodes.md.
  bootstrapSpec:
    apiVersion: bootstrap.cluster.x-k8s.io/v1alpha3
    kind: TalosConfig
    spec:
      generateType: worker
      talosVersion: v1.12               # Must match your image.
      hostname: {source: MachineName}   # Names the Node after the Machine on any infrastructure.
      # holdUntilTainted needs the Node to register with this taint. Do not use machine.nodeTaints: Talos applies it
      # after registration, when a worker may not change its own taints.
      # With talosVersion v1.14 or later, Talos rejects machine.kubelet. Set config.registerWithTaints in the KubeletConfig
      # document instead.
      strategicPatches:
      - |
        machine:
          kubelet:
            extraConfig:
              registerWithTaints:
              - {key: startup-taint.cluster-autoscaler.kubernetes.io/5spot-pending, effect: NoSchedule}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: VSphereMachineTemplate, name: my-talos-worker}
