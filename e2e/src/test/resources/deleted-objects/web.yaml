# Applied on the server side, as Flux does.
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Namespace, metadata: {name: web}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: web}, data: {colour: red, obsolete: x}}
- {apiVersion: v1, kind: Service, metadata: {name: chosen, namespace: web}, spec: {clusterIP: 10.96.0.53, ports: [{port: 53}]}}
- {apiVersion: v1, kind: Service, metadata: {name: taken, namespace: web}, spec: {clusterIP: 10.96.0.54, ports: [{port: 53}]}}
- {apiVersion: v1, kind: Service, metadata: {name: refused, namespace: web}, spec: {type: NodePort, ports: [{port: 53, nodePort: 30055}]}}
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: paused, namespace: web}
  spec:
    selector: {matchLabels: {app: paused}}
    template:
      metadata: {labels: {app: paused}}
      spec: &pod
        tolerations: [{operator: Exists}]
        terminationGracePeriodSeconds: 1
        containers: [{name: main, image: "mainstay.invalid/mainstay:dev", imagePullPolicy: Never, command: [sleep, 1d]}]
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: stuck, namespace: web}
  spec:
    selector: {matchLabels: {app: stuck}}
    template: {metadata: {labels: {app: stuck}}, spec: *pod}
