# A dedicated CA with a fixed key signs the serving certificate, so renewals do not change the CA bundle. If
# the CA changed, Cluster API would switch to it before the kubelet updated the certificate in the Pod, and
# calls would fail for about a minute.
#
# Names in spec include the prefix, because kustomize does not recognize them as references.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: selfsigned-issuer
  namespace: system
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: authority-cert
  namespace: system
spec:
  commonName: caap5spot-webhook-authority
  duration: 87600h # Ten years.
  isCA: true
  issuerRef:
    kind: Issuer
    name: caap5spot-selfsigned-issuer
  privateKey:
    rotationPolicy: Never
  secretName: caap5spot-webhook-authority
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: authority-issuer
  namespace: system
spec:
  ca:
    secretName: caap5spot-webhook-authority
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: serving-cert
  namespace: system
spec:
  dnsNames:
  - caap5spot-webhook-service.caap5spot-system.svc
  - caap5spot-webhook-service.caap5spot-system.svc.cluster.local
  issuerRef:
    kind: Issuer
    name: caap5spot-authority-issuer
  secretName: caap5spot-webhook-service-cert
