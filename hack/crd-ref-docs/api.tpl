{{- define "gvList" -}}
# API

This page lists the fields of each kind. The commands that it mentions need the [kubectl plugin](kubectl.md).
It omits the limits of status fields, because only the manager writes them.
{{ range . }}
{{- $types := .SortedTypes }}

{{- /* $linked has the types of all fields, and $written those of the fields that users write. Both have anchors as keys. */}}
{{- $linked := dict }}{{ $written := dict }}
{{- range until 6 }}{{ range $type := $types }}{{ range .Members }}
  {{- $anchor := regexFind `\(#\w+\)` (markdownRenderType .Type) }}
  {{- $_ := set $linked $anchor true }}
  {{- if or (and $type.GVK (eq .Name "spec")) (hasKey $written (printf "(#%s)" (lower $type.Name))) }}{{ $_ := set $written $anchor true }}{{ end }}
{{- end }}{{ end }}{{ end }}

{{- /* $described has the first type with each description of a field. */}}
{{- $described := dict }}
Kinds in `{{ .GroupVersionString }}`:
{{- range .SortedKinds }}
- [{{ . }}](#{{ lower . }})
{{- end }}
{{ range $type := $types }}{{ $anchor := printf "(#%s)" (lower .Name) }}
{{- /* A type that no field has is only inlined, so its fields appear in other tables. */}}
{{- if or .GVK (hasKey $linked $anchor) }}
## {{ .Name }}
{{- /* The heading already says as much as such a sentence. */}}
{{ if not (regexMatch `^\w+ is the (desired|observed) state of (an? \w+|Aether in one Cluster)\.$` (trim .Doc)) }}
{{ .Doc }}
{{ end }}
{{- if .GVK }}
{{ range .Members }}{{ if ne .Name "metadata" }}- `{{ .Name }}`: {{ markdownRenderType .Type }}
{{- with regexReplaceAll `^[^.]*\.\s*` (markdownRenderFieldDoc .Doc | replace "<br />" " ") "" }}. {{ . }}{{ end }}
{{ end }}{{ end }}
{{- else if .Members }}
| Field | Type | Description |
| --- | --- | --- |
{{ range .Members -}}
| `{{ .Name }}` | {{ markdownRenderType .Type }} |{{ " " }}
{{- if and (hasKey $described .Doc) (gt (len .Doc) 80) }}As in {{ get $described .Doc }}.
{{- else }}{{ $_ := set $described .Doc (markdownRenderTypeLink $type) }}{{ template "description" (list .Name .Doc) }}{{ end }}
{{- if hasKey $written $anchor }}{{ template "constraints" . }}{{ end }} |
{{ end }}
{{- end }}
{{- if .EnumValues }}
| Value | Description |
| --- | --- |
{{ range .EnumValues -}}
| `{{ .Name }}` | {{ template "description" (list `\w+` .Doc) }} |
{{ end }}
{{- end }}
{{- end }}{{ end }}
{{- end }}
{{- end -}}

{{- /* A doc comment starts with the name of its field or constant, which the row already has. */ -}}
{{- define "description" -}}
{{- $doc := markdownRenderFieldDoc (last .) | replace "<br />" " " | trim -}}
{{- $rest := regexReplaceAll (printf "^%s (is |are |means that )?" (first .)) $doc "" -}}
{{- if contains " means that " $doc }}{{ $rest = regexReplaceAll `, (or|and) that ` $rest ", $1 " }}{{ end -}}
{{- if regexMatch `^(of|to) ` $rest }}{{ $doc }}{{ else if and (ne $rest $doc) (regexMatch `^[a-z]+[ ,]` $rest) }}{{ substr 0 1 $rest | upper }}{{ substr 1 -1 $rest }}{{ else }}{{ $rest }}{{ end -}}
{{- end -}}

{{- /* CEL rules are omitted because they are hard to read. Their error messages explain how to fix a rejected value. */ -}}
{{- define "constraints" -}}
{{- $rules := list -}}
{{- if and .Default (not (regexMatch `(?i)default` .Doc)) }}{{ $rules = append $rules (print "Default: " (markdownRenderDefault .Default)) }}{{ end -}}
{{- range .Validation }}{{ if and (not (contains "XValidation" .)) (not (hasPrefix "Optional" .)) }}{{ $rules = append $rules (. | trimSuffix " {}" | trimSuffix ":") }}{{ end }}{{ end -}}
{{- $text := regexReplaceAll `Max(Length|Items): (\d+), Min(?:Length|Items): (\d+)` (join ", " $rules) "$1: $3-$2" -}}
{{- with regexReplaceAll `Maximum: (\d+), Minimum: (\d+)` $text "Range: $2-$1" }} *{{ . }}.*{{ end -}}
{{- end -}}
