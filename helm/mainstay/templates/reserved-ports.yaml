{{- /* helm rollback fails at a kept object that the present revision lacks. */}}
{{- $kept := and (.Capabilities.APIVersions.Has "mainstay.dev/v1alpha1") (lookup "admissionregistration.k8s.io/v1" "ValidatingAdmissionPolicy" "" "mainstay-reserved-ports") }}
{{- if or .Values.addressPools.enabled $kept }}
# A Service may use the virtual IP of a ControlPlaneEndpoint. kube-proxy would take a port away from the
# control plane before the operator could react, so the API server refuses the edit. The Services keep their
# addresses when the chart is removed, and so this policy stays too.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: mainstay-reserved-ports
  {{- include "mainstay.keptMetadata" . | nindent 2 }}
spec:
  failurePolicy: Fail
  # The ports are in a condition of the Service. A parameter whose kind is missing would block every Service.
  matchConstraints:
    resourceRules:
    # A new Service has no status. The operator writes the condition together with the address, and that
    # write is checked too.
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [services, services/status]
  matchConditions:
  - name: is-load-balancer
    expression: object.spec.type == 'LoadBalancer'
  - name: has-reserved-ports
    expression: >-
      object.?status.?conditions.orValue([]).exists(c, c.type == 'mainstay.dev/PortsReserved' && c.status == 'True')
  variables:
  # For example 22,2379-2381,6443.
  - name: reserved
    expression: object.status.conditions.filter(c, c.type == 'mainstay.dev/PortsReserved')[0].message
  - name: ranges
    expression: variables.reserved.split(',').map(r, r.split('-').map(n, int(n)))
  # Nothing may block the removal of a finalizer. But kube-proxy serves a Service until it is gone, so one
  # that is being deleted may only keep the ports that it has.
  - name: kept
    expression: "has(object.metadata.deletionTimestamp) ? oldObject.spec.?ports.orValue([]).map(p, p.port) : []"
  - name: refused
    expression: >-
      object.spec.ports.map(p, p.port).filter(port,
      variables.ranges.exists(r, r[0] <= port && port <= r[size(r) - 1]) && !(port in variables.kept))
  - name: addresses
    expression: object.status.?loadBalancer.?ingress.orValue([]).filter(i, has(i.ip)).map(i, ' ' + i.ip).join(' and')
  validations:
  - expression: size(variables.refused) == 0
    messageExpression: >-
      'Service ' + object.metadata.namespace + '/' + object.metadata.name + ' cannot have port '
      + string(variables.refused[0]) + '. It shares the address' + variables.addresses
      + ' with the control plane, which needs the ports ' + variables.reserved
      + '. Choose another port, or first move the Service to a pool with a range by the annotation mainstay.dev/pool.'
    message: >-
      The Service shares its address with the control plane, which needs one of its ports. Choose another port,
      or first move the Service to a pool with a range by the annotation mainstay.dev/pool.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: mainstay-reserved-ports
  {{- include "mainstay.keptMetadata" . | nindent 2 }}
spec:
  policyName: mainstay-reserved-ports
  validationActions: [Deny]
{{- end }}
