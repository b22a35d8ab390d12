# Scrape jobs to copy into your Prometheus configuration: the manager in the management cluster, and Aether's
# guards and agents in each workload cluster. If one Prometheus holds series from several clusters,
# distinguish them with a `cluster` label. Set it on each job (relabel_configs: [{target_label: cluster,
# replacement: NAME}]), or as an external label of each Prometheus that sends the series.
scrape_configs:
- job_name: caap5spot-manager
  # The manager checks with the API server that the token is authorized to read metrics. It generates a
  # self-signed certificate at every start.
  scheme: https
  authorization:
    credentials_file: /var/run/secrets/kubernetes.io/serviceaccount/token
  tls_config:
    insecure_skip_verify: true
  kubernetes_sd_configs:
  - role: pod
    namespaces:
      names: [caap5spot-system]
  relabel_configs:
  - source_labels: [__meta_kubernetes_pod_label_cluster_x_k8s_io_provider, __meta_kubernetes_pod_container_port_name]
    regex: addon-5spot;metrics
    action: keep
  - source_labels: [__meta_kubernetes_pod_name]
    target_label: instance
  # Dashboards and alerts use the pod label to distinguish replicas, even if several jobs scrape them.
  - source_labels: [__meta_kubernetes_pod_name]
    target_label: pod

- job_name: aether-guard
  kubernetes_sd_configs:
  - role: pod
    namespaces:
      names: [aether-system]
  relabel_configs:
  - source_labels: [__meta_kubernetes_pod_label_app_kubernetes_io_name, __meta_kubernetes_pod_container_port_name]
    regex: aether-guard;metrics
    action: keep
  - source_labels: [__meta_kubernetes_pod_name]
    target_label: instance
  - source_labels: [__meta_kubernetes_pod_name]
    target_label: pod

- job_name: aether-agent
  kubernetes_sd_configs:
  - role: pod
    namespaces:
      names: [aether-system]
  relabel_configs:
  # The agent uses the host network and declares no ports, because the old and new Pod share them during an
  # update.
  - source_labels: [__meta_kubernetes_pod_container_name]
    regex: aether-agent
    action: keep
  # The discovered address has no port. Put an IPv6 address in brackets, then append the port.
  - source_labels: [__address__]
    regex: (.*:.*)
    target_label: __address__
    replacement: "[$1]"
  - source_labels: [__address__]
    target_label: __address__
    replacement: $1:9442
  # Use the Node name as the instance, so that alerts identify the Node.
  - source_labels: [__meta_kubernetes_pod_node_name]
    target_label: instance
