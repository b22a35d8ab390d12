# A job on a lent host of make demo. Apply it to the workload cluster. See docs/how-to/lend-hosts.md.
apiVersion: v1
kind: Pod
metadata:
  name: job
spec:
  nodeName: pc-001
  tolerations: [{key: lent, value: "true", effect: NoSchedule}]
  restartPolicy: Never
  containers:
  - name: job
    image: registry.example.com/job
    securityContext:   # The demo enforces the restricted Pod Security level.
      runAsNonRoot: true
      allowPrivilegeEscalation: false
      capabilities: {drop: [ALL]}
      seccompProfile: {type: RuntimeDefault}
