# One certificate for all pods of the shop, issued and renewed by cert-manager. Its CA must sign nothing else, because
# any certificate from that CA can join the cluster. The `shop` after `shop-nodes` is the namespace.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: self-signed}
spec: {selfSigned: {}}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: shop-authority}
spec:
  isCA: true
  commonName: shop-authority
  secretName: shop-authority
  duration: 87600h
  privateKey: {algorithm: ECDSA, size: 256}
  issuerRef: {name: self-signed}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: shop-authority}
spec: {ca: {secretName: shop-authority}}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: shop}
spec:
  secretName: shop-tls
  dnsNames: ["*.shop-nodes.shop.svc"]
  usages: [server auth, client auth]
  privateKey: {algorithm: ECDSA, size: 256}
  issuerRef: {name: shop-authority}
