{{- if .Values.serviceGuard.enabled }}
{{- $maxAddresses := 256 }}
{{- $maxLength := 64 }}
{{- $maxPorts := 1024 }}
{{- /* The same as in the operator's class ReservedPorts. */}}
{{- $fixedPorts := "[[22, 22], [2379, 2381], [6443, 6443], [9345, 9345], [9430, 9519], [10248, 10259]]" }}
{{- $chartPorts := printf "%v, %v" (.Values.operator.apiServerPort | default 6443) .Values.operator.port }}
{{- range $nodes := ternary (list false true) (list false) (.Values.serviceGuard.nodeAddresses | default false) }}
{{- $name := ternary "mainstay-service-guard-nodes" "mainstay-service-guard" $nodes }}
{{- $address := ternary "an address" "a virtual IP" $nodes }}
{{- $kind := ternary "Node" "ControlPlaneEndpoint" $nodes }}
---
# kube-proxy diverts each address in spec.externalIPs to the Service's pods, also {{ $address }} of the control plane.
# The API server runs this policy once for each {{ $kind }} of its binding, so it needs no operator.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  {{- include "mainstay.metadata" $ | nindent 2 }}
spec:
  # With Fail, a missing CRD would block every Service. An expression that fails or exceeds its cost limit
  # is ignored too. So those below parse only valid addresses, and walk only lists of a limited size.
  failurePolicy: Ignore
  paramKind:
    apiVersion: {{ ternary "v1" "mainstay.dev/v1alpha1" $nodes }}
    kind: {{ $kind }}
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
  # CEL refuses the IPv4-mapped form ::ffff:A, so IPv4 addresses are compared as the unused ::fffe:A.
  # While an edit of an endpoint is held back, only its status has the addresses and the port in use.
  - name: guarded
    expression: >-
      {{- if $nodes }}
      params.?status.?addresses.orValue([]).map(v, v.address)
      {{- else }}
      (params.spec.virtualIPs.map(v, v.address) + params.?status.?virtualIPs.orValue([]).map(v, v.address))
      {{- end }}
      .map(a, isIP(a), ip(a.contains(':') ? a : '::fffe:' + a))
  # The entries that mean such an address. kube-proxy also reads leading zeros, which findAll drops.
  - name: addresses
    expression: >-
      variables.tooManyAddresses ? [] : object.spec.externalIPs.filter(entry,
      [entry.lowerAscii().findAll(r'[1-9a-f][0-9a-f]*|0\b|[.:]').join()]
      .map(a, !a.contains(':') ? '::fffe:' + a : isIP(a) ? a : a.replace('ffff', 'fffe', 1))
      .exists(a, isIP(a) && ip(a) in variables.guarded))
  {{- if $nodes }}
  # The control plane does not need port 22, and a Git server may have it on a node's address.
  - name: fixedPorts
    expression: {{ replace "[22, 22], " "" $fixedPorts | quote }}
  - name: chosenPorts
    expression: "[{{ $chartPorts }}]"
  {{- else }}
  - name: fixedPorts
    expression: {{ quote $fixedPorts }}
  - name: chosenPorts
    expression: >-
      [int(params.spec.port), {{ $chartPorts }}]
      + params.?status.?endpoint.orValue('').findAll('[0-9]{1,5}$').map(n, int(n))
  {{- end }}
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
      + string(variables.ports[0]) + ' with ' + variables.addresses[0] + ' in spec.externalIPs. That is {{ $address }}'
      + ' of {{ $kind }} ' + params.metadata.name + ', and kube-proxy would take the port away from the'
      + ' control plane. Choose another port or another address.'
  - expression: "!variables.tooManyAddresses || (!variables.tooManyPorts && size(variables.ports) == 0)"
    message: >-
      spec.externalIPs is too large to be checked for {{ $address }} of the control plane. Give each Service at most
      {{ $maxAddresses }} addresses, of at most {{ $maxLength }} characters.
  - expression: "!variables.tooManyPorts || size(variables.addresses) == 0"
    message: >-
      spec.externalIPs has {{ $address }} of the control plane, and spec.ports is too large to be checked. Give each
      Service at most {{ $maxPorts }} ports.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  {{- include "mainstay.metadata" $ | nindent 2 }}
spec:
  policyName: {{ $name }}
  paramRef:
    {{- if $nodes }}
    # A kubelet cannot give its Node this label.
    selector:
      matchExpressions:
      - {key: node-role.kubernetes.io/control-plane, operator: Exists}
    {{- else }}
    selector: {}
    {{- end }}
    parameterNotFoundAction: Allow
  validationActions: [Deny]
{{- end }}
{{- end }}
