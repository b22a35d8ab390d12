# Lets Cluster API's Tilt setup build and run the manager. See docs/development/README.md.
name: 5spot
config:
  image: ghcr.io/5spot/cluster-api-addon-provider-5spot
  label: CAAP5SPOT
  version: v0.1.99
  live_reload_deps: [main.go, go.mod, go.sum, agent, api, config, controllers, exp, internal]
