# Addresses for Services of type LoadBalancer with the loadBalancerClass mainstay.dev/vrrp. This needs the
# chart value addressPools.enabled: see docs/services.md.
apiVersion: mainstay.dev/v1alpha1
kind: AddressPool
metadata:
  name: lan
spec:
  addresses: [172.30.0.200-172.30.0.215]
