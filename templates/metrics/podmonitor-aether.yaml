# Configures Prometheus Operator to scrape Aether's guards and agents in a workload cluster.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: aether-guard
  namespace: aether-system
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: aether-guard
  podMetricsEndpoints:
  - port: metrics
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: aether-agent
  namespace: aether-system
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: aether-agent
  podMetricsEndpoints:
  # The agent uses the host network and declares no ports, because the old and new Pod share them during an
  # update.
  - relabelings:
    - sourceLabels: [__meta_kubernetes_pod_container_name]
      regex: aether-agent
      action: keep
    # The discovered address has no port. Put an IPv6 address in brackets, then append the port.
    - sourceLabels: [__address__]
      regex: (.*:.*)
      targetLabel: __address__
      replacement: "[$1]"
    - sourceLabels: [__address__]
      targetLabel: __address__
      replacement: $1:9442
    # Use the Node name as the instance, so that alerts identify the Node.
    - sourceLabels: [__meta_kubernetes_pod_node_name]
      targetLabel: instance
