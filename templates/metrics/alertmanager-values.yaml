# Helm values for kube-prometheus-stack that send this provider's alerts to Slack. See "Route alerts" in docs/monitoring.md.
alertmanager:
  alertmanagerSpec:
    secrets: [slack]
  config:
    route:
      receiver: 'null'
      routes:
      - matchers: ['alertname="Watchdog"']
        receiver: 'null'
      - matchers: ['alertname=~"(FiveSpot|Aether).+"']
        group_by: [alertname, cluster, object_namespace, cluster_name]
        receiver: 5spot
    receivers:
    - name: 'null'
    - name: 5spot
      slack_configs:
      - api_url_file: /etc/alertmanager/secrets/slack/url
        title: '{{ .GroupLabels.alertname }} {{ .GroupLabels.cluster }}'
        text: |-
          {{ range .Alerts.Firing }}{{ .Annotations.summary }}
          {{ end }}{{ (index .Alerts 0).Annotations.description }}
          {{ (index .Alerts 0).Annotations.runbook_url }}
