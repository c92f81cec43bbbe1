{{- /* Two operators would work against each other. Helm can refuse the second one before it
       changes anything. The first one has brought the CRDs. */}}
{{- if .Capabilities.APIVersions.Has "mainstay.dev/v1alpha1" }}
{{- $binding := lookup "rbac.authorization.k8s.io/v1" "ClusterRoleBinding" "" "mainstay" }}
{{- range ($binding | default dict).subjects }}
{{- if and (eq .kind "ServiceAccount") (eq .name "mainstay") (ne .namespace $.Release.Namespace) }}
{{- fail (printf "Mainstay is installed in namespace %s already, and a cluster can have only one. Use that one, with helm upgrade --namespace %s. After helm uninstall alone, its CRDs and virtual IPs stay; docs/migrate.md#migrate-away-from-mainstay removes it completely." .namespace .namespace) }}
{{- end }}
{{- end }}
{{- /* commonLabels can replace the label, so a value that is no version passes. */}}
{{- $version := dig "metadata" "labels" "app.kubernetes.io/version" "" (lookup "apps/v1" "DaemonSet" .Release.Namespace "mainstay-operator" | default dict) }}
{{- if regexMatch "^0[.][1-5][.][0-9]+$" $version }}
{{- fail (printf "Mainstay %s is installed. Upgrade to 0.6.0 first, and wait until its endpoints are Ready. The changelog has the steps." $version) }}
{{- end }}
{{- end }}
# Argo CD and "helm template" do not look at the cluster. So the API server refuses to give the rights of
# the operator to one in another namespace.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: mainstay-one-installation
  {{- include "mainstay.metadata" . | nindent 2 }}
spec:
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
    - apiGroups: [rbac.authorization.k8s.io]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [clusterrolebindings, rolebindings]
      resourceNames: [mainstay, mainstay-apiserver, mainstay-endpoint]
      scope: "*"
    objectSelector:
      matchLabels: {app.kubernetes.io/name: mainstay}
  variables:
  - name: before
    expression: oldObject.subjects.filter(s, s.kind == 'ServiceAccount' && s.name == 'mainstay')
  - name: after
    expression: object.subjects.filter(s, s.kind == 'ServiceAccount' && s.name == 'mainstay')
  validations:
  - expression: size(variables.before) == 0 || variables.after.all(s, s in variables.before)
    messageExpression: >-
      'Mainstay is installed in namespace ' + variables.before[0].namespace
      + ' already, and a cluster can have only one. Upgrade that one, or remove it first: docs/migrate.md#migrate-away-from-mainstay'
    message: Mainstay is installed in another namespace already, and a cluster can have only one.
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: mainstay-one-installation
  {{- include "mainstay.metadata" . | nindent 2 }}
spec:
  policyName: mainstay-one-installation
  validationActions: [Deny]
