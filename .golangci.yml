# Small and enforced: what the standard set finds, and what has bitten projects
# like this one (errors compared or wrapped wrongly, contexts dropped, bodies left
# open, exported names without a comment).
version: "2"
run:
  # It compiles everything, with what the suites beside it leave of the machine.
  timeout: 60m
linters:
  default: standard
  enable:
    - bodyclose
    - copyloopvar
    - dupl
    - errorlint
    - gocritic
    - misspell
    - nolintlint
    - revive
    - unconvert
    - unparam
    - usestdlibvars
  settings:
    dupl:
      threshold: 100
    errcheck:
      exclude-functions: # What is printed for people may be lost.
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
    gocritic:
      disabled-checks: [mapKey] # Tables of bad input have keys with blanks.
    nolintlint:
      require-explanation: true
      require-specific: true
    revive:
      rules:
        - name: exported
          arguments: [disableStutteringCheck]
        - name: package-comments
        - name: var-naming
        - name: unused-parameter
        - name: early-return
  exclusions:
    generated: lax
    rules:
      # The ginkgo and gomega vocabularies read best unqualified.
      - path: _test\.go|test/expectations/
        linters: [revive, staticcheck]
        text: dot.imports
      # Tables of cases are alike, and are to be read one by one.
      - path: _test\.go
        linters: [dupl]
      # A helper of specs takes what the next spec may vary.
      - path: _test\.go
        linters: [unparam]
      # Deprecated, and used all the same. Rules, not directives: with some caches the linter
      # does not find these, and would call a directive unused.
      - linters: [staticcheck]
        text: "SA1019: .*GetEventRecorderFor" # The newer API makes a series of an object's Events and loses all notes but the first.
      - linters: [staticcheck]
        text: "SA1019: scheme.Builder" # What kubebuilder projects register with.
      - path: test/integration/templates/
        linters: [staticcheck]
        text: "SA1019: .*v1beta1" # That the old version still works is what is tested.
      - path: hack/dashboards/
        linters: [staticcheck]
        text: "SA1019: dashboard\\." # Its successor is for Grafana 12 and later.
formatters:
  enable: [gofmt]
