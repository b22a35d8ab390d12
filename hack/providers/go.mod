// This module pins the third-party providers and Prometheus Operator, whose CRDs the template tests install. Do
// not run `go mod tidy` here: nothing imports these modules, so it would remove them.
module github.com/5spot/cluster-api-addon-provider-5spot/hack/providers

go 1.26.0

require (
	github.com/prometheus-operator/prometheus-operator v0.92.1
	sigs.k8s.io/cluster-api-provider-aws/v2 v2.13.0
)
