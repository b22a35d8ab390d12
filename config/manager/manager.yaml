apiVersion: apps/v1
kind: Deployment
metadata:
  name: controller-manager
  namespace: system
  labels:
    control-plane: controller-manager
spec:
  # This cannot be a clusterctl variable. `clusterctl init --list-images` and `clusterctl generate provider
  # --describe` parse the file without substituting variables, and need a number here.
  replicas: 1
  selector:
    matchLabels:
      control-plane: controller-manager
  template:
    metadata:
      labels:
        control-plane: controller-manager
    spec:
      serviceAccountName: manager
      terminationGracePeriodSeconds: 10
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
      # clusterctl finds the container by this name.
      - name: manager
        image: controller:latest
        imagePullPolicy: IfNotPresent
        command:
        - /manager
        args:
        - --leader-elect
        - --retain-authorization-policies
        - --diagnostics-address=${CAAP5SPOT_DIAGNOSTICS_ADDRESS:=:8443}
        - --insecure-diagnostics=${CAAP5SPOT_INSECURE_DIAGNOSTICS:=false}
        - --v=${CAAP5SPOT_LOGLEVEL:=2}
        - --scheduledmachine-concurrency=${CAAP5SPOT_SCHEDULEDMACHINE_CONCURRENCY:=60}
        - --nodetaints-concurrency=${CAAP5SPOT_NODETAINTS_CONCURRENCY:=20}
        - --aetheraddon-concurrency=${CAAP5SPOT_AETHERADDON_CONCURRENCY:=10}
        - --aetherinstallation-concurrency=${CAAP5SPOT_AETHERINSTALLATION_CONCURRENCY:=20}
        - --clustercache-concurrency=${CAAP5SPOT_CLUSTERCACHE_CONCURRENCY:=100}
        - --metrics-omit-object-names=${CAAP5SPOT_METRICS_OMIT_OBJECT_NAMES:=false}
        - --pool-settling-time=${CAAP5SPOT_POOL_SETTLING_TIME:=1m0s}
        # clusterctl requires a value for a variable without a default, so the default is the no-op
        # AllAlpha=false.
        - --feature-gates=${CAAP5SPOT_FEATURE_GATES:=AllAlpha=false}
        env:
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_UID
          valueFrom:
            fieldRef:
              fieldPath: metadata.uid
        ports:
        - name: healthz
          containerPort: 9440
          protocol: TCP
        - name: metrics
          containerPort: 8443
          protocol: TCP
        - name: webhook-server
          containerPort: 9443
          protocol: TCP
        readinessProbe:
          httpGet:
            path: /readyz
            port: healthz
        livenessProbe:
          httpGet:
            path: /healthz
            port: healthz
        resources:
          requests:
            cpu: 50m
            memory: 128Mi
          limits:
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop: [ALL]
          privileged: false
          readOnlyRootFilesystem: true
          runAsUser: 65532
          runAsGroup: 65532
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - name: cert
          mountPath: /tmp/k8s-webhook-server/serving-certs
          readOnly: true
      volumes:
      # Only the runtime extension needs the certificate, and it waits for the files. The manager can start
      # without the Secret.
      - name: cert
        secret:
          secretName: caap5spot-webhook-service-cert
          optional: true
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  control-plane: controller-manager
      tolerations:
      - key: node-role.kubernetes.io/control-plane
        effect: NoSchedule
