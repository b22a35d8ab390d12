# The rules of `make lint-api`. They follow Cluster API's, but allow booleans, durations and defaults.
version: "2"
run:
  timeout: 0s
  relative-path-mode: gomod
linters:
  default: none
  enable: [kubeapilinter]
  settings:
    custom:
      kubeapilinter:
        type: module
        settings:
          linters:
            disable: ["*"]
            enable:
              - commentstart
              - conditions
              - duplicatemarkers
              - integers
              - jsontags
              - maxlength
              - nofloats
              - nomaps
              - nonullable
              - notimestamp
              - optionalfields
              - optionalorrequired
              - requiredfields
              - ssatags
              - statusoptional
              - statussubresource
              - uniquemarkers
          lintersConfig:
            conditions:
              usePatchStrategy: Forbid
              useProtobuf: Forbid
            optionalfields:
              pointers:
                preference: WhenRequired
  exclusions:
    generated: strict
    paths: [_test\.go]
    rules:
      # An optional struct may be a pointer with omitempty, like bootstrapRef. Its JSON is the same as with omitzero.
      - text: "^optionalfields: .*does not allow the zero value"
        source: '\*[\w.]+ +`json:"\w+,omitempty"`'
issues:
  max-same-issues: 0
  max-issues-per-linter: 0
