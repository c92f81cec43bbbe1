{{- if (.Values.serviceGuard).enabled }}
{{- $maxAddresses := 256 }}
{{- $maxLength := 64 }}
{{- $maxPorts := 1024 }}
# kube-proxy diverts each address in spec.externalIPs to the Service's pods, also a virtual IP of the API.
# The API server runs this policy once for each ControlPlaneEndpoint, so it needs no operator.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: mainstay-service-guard
  {{- include "mainstay.metadata" . | nindent 2 }}
spec:
  # With Fail, a missing CRD would block every Service. An expression that fails or exceeds its cost limit
  # is ignored too. So those below parse only valid addresses, and walk only lists of a limited size.
  failurePolicy: Ignore
  paramKind:
    apiVersion: mainstay.dev/v1alpha1
    kind: ControlPlaneEndpoint
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [CREATE, UPDATE]
      resources: [services]
  matchConditions:
  - name: has-external-ips
    expression: has(object.spec.externalIPs) && has(object.spec.ports)
  - name: changes-addresses-or-ports
    expression: >-
      oldObject == null || object.spec.externalIPs != oldObject.spec.?externalIPs.orValue([])
      || object.spec.ports != oldObject.spec.?ports.orValue([])
  variables:
  - name: tooManyAddresses
    expression: >-
      size(object.spec.externalIPs) > {{ $maxAddresses }} || object.spec.externalIPs.exists(a, size(a) > {{ $maxLength }})
  - name: tooManyPorts
    expression: size(object.spec.ports) > {{ $maxPorts }}
  # While an edit of the endpoint is held back, only its status has the addresses and the port in use.
  # CEL refuses the IPv4-mapped form ::ffff:A, so IPv4 addresses are compared as the unused ::fffe:A.
  - name: virtualIPs
    expression: >-
      (params.spec.virtualIPs.map(v, v.address) + params.?status.?virtualIPs.orValue([]).map(v, v.address))
      .map(a, isIP(a), ip(a.contains(':') ? a : '::fffe:' + a))
  # The entries that mean a virtual IP. kube-proxy also reads leading zeros, which findAll drops.
  - name: addresses
    expression: >-
      variables.tooManyAddresses ? [] : object.spec.externalIPs.filter(entry,
      [entry.lowerAscii().findAll(r'[1-9a-f][0-9a-f]*|0\b|[.:]').join()]
      .map(a, !a.contains(':') ? '::fffe:' + a : isIP(a) ? a : a.replace('ffff', 'fffe', 1))
      .exists(a, isIP(a) && ip(a) in variables.virtualIPs))
  # The same as in the operator's class ReservedPorts.
  - name: fixedPorts
    expression: "[[22, 22], [2379, 2381], [6443, 6443], [9345, 9345], [9430, 9519], [10248, 10259]]"
  - name: chosenPorts
    expression: >-
      [int(params.spec.port), {{ .Values.operator.apiServerPort | default 6443 }}, {{ .Values.operator.port }}]
      + params.?status.?endpoint.orValue('').findAll('[0-9]{1,5}$').map(n, int(n))
  # A Service that is older than the policy may keep what it has, so that it can be mended step by step.
  - name: keptPorts
    expression: >-
      oldObject != null && has(oldObject.spec.externalIPs) && has(oldObject.spec.ports) && !variables.tooManyAddresses
      && size(oldObject.spec.externalIPs) <= {{ $maxAddresses }} && size(oldObject.spec.ports) <= {{ $maxPorts }}
      && variables.addresses.all(a, a in oldObject.spec.externalIPs)
      ? oldObject.spec.ports.map(p, p.protocol == 'TCP', p.port) : []
  - name: ports
    expression: >-
      variables.tooManyPorts ? [] : object.spec.ports.map(p, p.protocol == 'TCP', p.port).filter(port,
      (port in variables.chosenPorts || variables.fixedPorts.exists(r, r[0] <= port && port <= r[1]))
      && !(port in variables.keptPorts))
  validations:
  - expression: size(variables.addresses) == 0 || size(variables.ports) == 0
    messageExpression: >-
      'Service ' + object.metadata.namespace + '/' + object.metadata.name + ' cannot have port '
      + string(variables.ports[0]) + ' with ' + variables.addresses[0] + ' in spec.externalIPs. That is a virtual IP'
      + ' of ControlPlaneEndpoint ' + params.metadata.name + ', and kube-proxy would take the port away from the'
      + ' control plane. Choose another port or another address.'
  - expression: "!variables.tooManyAddresses || (!variables.tooManyPorts && size(variables.ports) == 0)"
    message: >-
      spec.externalIPs is too large to be checked for a virtual IP of the control plane. Give each Service at most
      {{ $maxAddresses }} addresses, of at most {{ $maxLength }} characters.
  - expression: "!variables.tooManyPorts || size(variables.addresses) == 0"
    message: >-
      spec.externalIPs has a virtual IP of the control plane, and spec.ports is too large to be checked. Give each
      Service at most {{ $maxPorts }} ports.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: mainstay-service-guard
  {{- include "mainstay.metadata" . | nindent 2 }}
spec:
  policyName: mainstay-service-guard
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  validationActions: [Deny]
{{- end }}
