{{- define "gvList" -}}
# API

This page lists the fields of each kind. The commands that it mentions need the [kubectl plugin](kubectl.md).
It omits the limits of status fields, because only the manager writes them.

{{- /* $named has the fields that a sentence names in place of their rows, and that sentence, by type. */}}
{{- $records := "The manager also keeps records for its own use in %s. `kubectl explain` describes them." }}
{{- $named := dict
  "AetherInstallationSpec" (list "It also has these fields of [AetherAddonSpec](#aetheraddonspec): %s." "images" "agent" "guard" "patches" "deletionPolicy")
  "ObjectReference" (list "Its fields are %s." "apiVersion" "kind" "name" "namespace")
  "NodeReference" (list "Its fields are %s." "apiVersion" "kind" "name" "uid")
  "PatchTarget" (list "Its fields are those of kustomize: %s." "group" "version" "kind" "name" "namespace" "labelSelector" "annotationSelector")
  "EmbeddedMetadata" (list "Its fields are %s, with at most 64 entries each." "labels" "annotations")
  "PoolGroup" (list "It also has these fields of [PoolStatus](#poolstatus): %s." "kind" "wantedNodes" "readyNodes" "nodesWithoutMachine" "nextChange" "ready" "reason" "verdict" "size" "nextSize" "nextSizeTime" "bookedSize")
  "ScheduledMachineStatus" (list $records "clusterRef" "lastProviderID" "lastNodeName" "lastStarts" "nodeUsableTime" "nodeWork")
  "ScheduledPoolStatus" (list $records "lastMatchedCluster" "knownHosts" "lastStarts" "currentStart")
}}

{{- /* $common has the status fields that the section "Status of every kind" describes. */}}
{{- $common := list "conditions" "observedGeneration" "verdict" "nextActivation" "nextCleanup" }}

{{- /* $plain has the enums that need no section, because the description of their field explains the values. */}}
{{- $plain := list "DayOffPolicy" "DeletionPolicy" "DisabledPolicy" "Severity" "TaintEffect" "VersionSkewPolicy" }}
{{ range . }}
{{- $types := .SortedTypes }}

{{- /* $rows has the fields that get a row, and $names those that a sentence names, by type. */}}
{{- $rows := dict }}{{ $names := dict }}{{ $kinds := .SortedKinds }}
{{- range $type := $types }}
  {{- $shown := list }}{{ $others := list }}
  {{- $isStatus := and (hasSuffix "Status" .Name) (has (trimSuffix "Status" .Name) $kinds) }}
  {{- range .Members }}
    {{- if has .Name (get $named $type.Name | default list) }}{{ $others = append $others (printf "`%s`" .Name) }}
    {{- else if not (and $isStatus (has .Name $common)) }}{{ $shown = append $shown . }}{{ end }}
  {{- end }}
  {{- $_ := set $rows .Name $shown }}{{ $_ := set $names .Name $others }}
{{- end }}

{{- /* $linked has the types of all rows, and $written those of the fields that users write. Both have anchors as keys. */}}
{{- $linked := dict }}{{ $written := dict }}
{{- range until 6 }}{{ range $type := $types }}{{ range get $rows .Name }}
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

## Status of every kind

Each `status` has these fields, besides those in its own section. A Booking has no others.

| Field | Type | Description |
| --- | --- | --- |
| `conditions` | Condition array | [Conditions and Events](conditions.md) lists the types and reasons for each kind. |
| `observedGeneration` | integer | The `metadata.generation` that this status describes. It is -1 until the manager first reconciles the object. |
| `verdict` | [Verdict](#verdict) | The most important fact about the object, or any of its pools or Clusters. The [severity](kubectl.md#severities) of a Booking is at most Warning, because the pools report their own problems. |
| `nextActivation`, `nextCleanup` | Time | The next times at which the schedule becomes active and inactive. Only kinds with a schedule have them. |
{{ range $type := $types }}{{ $anchor := printf "(#%s)" (lower .Name) }}
{{- /* A type that no row has is only inlined, or belongs to a field that a sentence names. */}}
{{- if and (or .GVK (hasKey $linked $anchor)) (not (has .Name $plain)) (or (get $rows .Name) (get $names .Name) .EnumValues) }}
## {{ .Name }}
{{- /* Such a single sentence says no more than the heading, or the description of the field that leads here. */}}
{{ if or .GVK (not (regexMatch `^\w+ (is the (desired |observed )?state|configures|contains|controls|counts|defines|describes|identifies|reports|specifies|summarizes) [^.]*\.$` (trim .Doc))) }}
{{ .Doc }}
{{ end }}
{{- if .GVK }}
{{ range .Members }}{{ if ne .Name "metadata" }}- `{{ .Name }}`: {{ if get $rows .Type.Name }}{{ markdownRenderType .Type }}{{ else }}[Status of every kind](#status-of-every-kind){{ end }}
{{- with regexReplaceAll `^[^.]*\.\s*` (markdownRenderFieldDoc .Doc | replace "<br />" " ") "" }}. {{ . }}{{ end }}
{{ end }}{{ end }}
{{- else if get $rows .Name }}
| Field | Type | Description |
| --- | --- | --- |
{{ range get $rows .Name -}}
| `{{ .Name }}` | {{ if has .Type.Name $plain }}string{{ else }}{{ markdownRenderType .Type }}{{ end }} |{{ " " }}
{{- if and (hasKey $described .Doc) (gt (len .Doc) 80) }}As in {{ get $described .Doc }}.
{{- else }}{{ $_ := set $described .Doc (markdownRenderTypeLink $type) }}{{ template "description" (list .Name .Doc) }}{{ end }}
{{- if hasKey $written $anchor }}{{ template "constraints" . }}{{ end }} |
{{ end }}
{{- end }}
{{- with get $names .Name }}
{{ printf (first (get $named $type.Name)) (printf "%s and %s" (join ", " (initial .)) (last .)) }}
{{ end }}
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
{{- /* No valid date, time, day or duration reaches these lengths. */ -}}
{{- $rules = without $rules "MaxLength: 32" "items:MaxLength: 32" "items:MaxLength: 16" -}}
{{- $text := regexReplaceAll `Max(Length|Items): (\d+), Min(?:Length|Items): (\d+)` (join ", " $rules) "$1: $3-$2" -}}
{{- with regexReplaceAll `Maximum: (\d+), Minimum: (\d+)` $text "Range: $2-$1" }} *{{ . }}.*{{ end -}}
{{- end -}}
