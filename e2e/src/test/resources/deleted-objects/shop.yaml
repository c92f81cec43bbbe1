apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {team: sales}}}
- {apiVersion: v1, kind: Secret, metadata: {name: db, namespace: shop}, stringData: {password: swordfish}}
- {apiVersion: example.com/v1, kind: Widget, metadata: {name: blue, namespace: shop}, spec: {size: 7}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: robot, namespace: shop}}
- apiVersion: v1
  kind: Secret
  type: kubernetes.io/service-account-token
  metadata: {name: robot, namespace: shop, annotations: {kubernetes.io/service-account.name: robot}}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: "it's $(text)", namespace: shop}}
- apiVersion: v1
  kind: Service
  metadata: {name: db, namespace: shop}
  spec: {type: NodePort, selector: {app: db}, ports: [{port: 5432, nodePort: 30054}]}
- apiVersion: batch/v1
  kind: Job
  metadata: {name: migrate, namespace: shop}
  spec:
    suspend: true
    template: {spec: {restartPolicy: Never, containers: [{name: migrate, image: "mainstay.invalid/mainstay:dev"}]}}
- apiVersion: v1
  kind: Pod
  metadata: {name: alone, namespace: shop}
  spec: &pod
    serviceAccountName: robot
    nodeSelector: {kubernetes.io/hostname: cp-1}
    tolerations: [{operator: Exists}]
    terminationGracePeriodSeconds: 1
    securityContext: {runAsUser: 0}
    containers: [&sleep {name: main, image: "mainstay.invalid/mainstay:dev", imagePullPolicy: Never, command: [sleep, 1d]}]
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db, namespace: shop}
  spec:
    selector: {matchLabels: {app: db}}
    template:
      metadata: {labels: {app: db}}
      spec:
        <<: *pod
        containers: [{<<: *sleep, volumeMounts: [{name: data, mountPath: /data}]}]
    volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
- apiVersion: v1
  kind: ResourceQuota
  metadata: {name: few, namespace: shop}
  spec: {hard: {pods: "9", secrets: "9", services: "9"}}
