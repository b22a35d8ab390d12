# The rules of `make lint-api`. They are those of Cluster API, except for two: this API has booleans and durations.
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
issues:
  max-same-issues: 0
  max-issues-per-linter: 0
