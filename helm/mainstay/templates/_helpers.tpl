{{/* commonLabels replace the chart's own, except for the name: the admission policy selects by it. */}}
{{- define "mainstay.labels" -}}
{{- $own := dict
  "app.kubernetes.io/instance" .Release.Name
  "app.kubernetes.io/version" .Chart.AppVersion
  "app.kubernetes.io/managed-by" .Release.Service
  "helm.sh/chart" (printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_") -}}
{{- include "mainstay.merged" (list $own .Values.commonLabels (dict "app.kubernetes.io/name" "mainstay")) -}}
{{- end }}

{{/* Takes a list of maps and writes them as one. Of equal keys, the last one wins. */}}
{{- define "mainstay.merged" -}}
{{- $all := dict -}}
{{- range . -}}
{{- range $key, $value := . -}}
{{- $_ := set $all $key $value -}}
{{- end -}}
{{- end -}}
{{- toYaml $all -}}
{{- end }}

{{/* The operands carry app.kubernetes.io/name=mainstay too: the component tells them apart. */}}
{{- define "mainstay.selector" -}}
app.kubernetes.io/name: mainstay
mainstay.dev/component: operator
{{- end }}

{{/* Takes the root context and an image. global.imageRegistry replaces the registry of the
repository, if it names one: a first part with a dot or a port, or localhost. */}}
{{- define "mainstay.imageName" -}}
{{- $image := index . 1 -}}
{{- $repository := $image.repository -}}
{{- with (index . 0).Values.global.imageRegistry -}}
{{- $repository = printf "%s/%s" (trimSuffix "/" .) (regexReplaceAll "^([^/]*[.:][^/]*|localhost)/" $repository "") -}}
{{- end -}}
{{- if $image.digest -}}
{{ $repository }}@{{ $image.digest }}
{{- else -}}
{{ $repository }}:{{ $image.tag }}
{{- end -}}
{{- end }}

{{/* The same for operator.image or dataplane.image. The values below image win, unless they are empty. */}}
{{- define "mainstay.image" -}}
{{- $root := index . 0 -}}
{{- $own := index . 1 -}}
{{- $shared := $root.Values.image | default dict -}}
{{- if regexMatch ":[^/]*$|//|/$" ($shared.repository | default "") -}}
{{- fail (printf "image.repository is %q, but takes only registry and name, such as registry.example.com/mainstay. Leave out any https://, and put the tag into image.tag." $shared.repository) -}}
{{- end -}}
{{- $image := dict
  "repository" ($shared.repository | default $own.repository)
  "tag" ($shared.tag | default $own.tag)
  "digest" $own.digest -}}
{{- if not (and $image.repository (or $image.tag $image.digest)) -}}
{{- fail "Name Mainstay's image, because there is no public one: --set-string image.repository=REGISTRY/mainstay,image.tag=TAG. make push and make bundle build it, and print these values." -}}
{{- else -}}
{{- include "mainstay.imageName" (list $root $image) -}}
{{- end -}}
{{- end }}

{{/* Names of the global pull secrets, given as names or as objects, and of the chart's own, as JSON. */}}
{{- define "mainstay.pullSecrets" -}}
{{- $names := list -}}
{{- range concat (.Values.global.imagePullSecrets | default list) (.Values.imagePullSecrets | default list) -}}
{{- if kindIs "string" . -}}
{{- $names = append $names . -}}
{{- else -}}
{{- $names = append $names .name -}}
{{- end -}}
{{- end -}}
{{- $names | uniq | toJson -}}
{{- end }}

{{/* How Prometheus reads a page. Only clients on the node itself need no token. */}}
{{- define "mainstay.scrape" -}}
interval: {{ .Values.monitors.interval }}
authorization:
  type: Bearer
  credentials: {name: mainstay-status-token, key: token}
{{- end }}

{{/* Labels and annotations of an object. Takes the root context, and the object's own labels and annotations. */}}
{{- define "mainstay.metadataWith" -}}
{{- $root := .root -}}
labels: {{- include "mainstay.merged" (list (include "mainstay.labels" $root | fromYaml) .labels) | nindent 2 }}
{{- if or $root.Values.commonAnnotations .annotations }}
annotations: {{- include "mainstay.merged" (list $root.Values.commonAnnotations .annotations) | nindent 2 }}
{{- end }}
{{- end }}

{{/* The same for an object that has none of its own. */}}
{{- define "mainstay.metadata" -}}
{{- include "mainstay.metadataWith" (dict "root" .) -}}
{{- end }}

{{/* The same for an object that an address with deletionPolicy Orphan needs after the chart is removed. */}}
{{- define "mainstay.keptMetadata" -}}
{{- include "mainstay.metadataWith" (dict "root" . "annotations" (dict "helm.sh/resource-policy" "keep")) -}}
{{- end }}
