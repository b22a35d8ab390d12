{{- define "gvList" -}}
# API

This page lists the fields of each kind. The commands that it mentions need the [kubectl plugin](kubectl.md).
{{ range . }}
{{ .Doc }}

Kinds in `{{ .GroupVersionString }}`:
{{- range .SortedKinds }}
- [{{ . }}](#{{ lower . }})
{{- end }}
{{ range .SortedTypes }}{{ if markdownShouldRenderType . }}
## {{ .Name }}

{{ .Doc }}
{{ with .SortedReferences }}
Appears in {{ range $i, $type := . }}{{ if $i }}, {{ end }}{{ markdownRenderTypeLink $type }}{{ end }}.
{{ end }}
{{- if .Members }}
| Field | Type | Description | Default | Validation |
| --- | --- | --- | --- | --- |
{{ range .Members -}}
| `{{ .Name }}` | {{ markdownRenderType .Type }} | {{ if eq .Name "metadata" }}Standard Kubernetes object metadata.{{ else }}{{ markdownRenderFieldDoc .Doc | replace "<br />" " " }}{{ end }} | {{ markdownRenderDefault .Default }} | {{ template "rules" .Validation }} |
{{ end }}
{{- end }}
{{- if .EnumValues }}
| Value | Description |
| --- | --- |
{{ range .EnumValues -}}
| `{{ .Name }}` | {{ markdownRenderFieldDoc .Doc | replace "<br />" " " }} |
{{ end }}
{{- end }}
{{- end }}{{ end }}
{{- end }}
{{- end -}}

{{- /* CEL rules are omitted because they are hard to read. Their error messages explain how to fix a rejected value. */ -}}
{{- define "rules" -}}
{{- $rules := list -}}
{{- range . }}{{ if and (not (contains "XValidation" .)) (not (hasPrefix "Optional" .)) }}{{ $rules = append $rules (. | trimSuffix " {}" | trimSuffix ":") }}{{ end }}{{ end -}}
{{- join ", " $rules -}}
{{- end -}}
