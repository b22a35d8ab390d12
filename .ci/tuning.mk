# Tuning for machines with few CPUs, such as those of CI. It changes how long a target takes, and not what it checks.

# These variables are empty by default. .ci/run sets them.
# BUILD_ENV holds environment variables for compilers, tests and the linter, for example GOGC=400.
BUILD_ENV ?=
# LINKED is a directory in which linked test binaries are cached.
LINKED ?=
# LINK_ONCE is a flag for go build that caches linked tools and servers.
LINK_ONCE ?=
LINK_CACHE_FLAG = $(if $(LINKED),'-toolexec="$(abspath $(BIN)/linkonce)" $(abspath $(LINKED))')

# BATCH runs a command with the batch scheduling policy of Linux, under which the servers preempt each other less often.
BATCH = $(shell chrt --batch 0 echo chrt --batch 0 2> /dev/null)

# slowest-first PACKAGES reorders packages, because a run ends sooner if the slowest suites start first.
# booking and kubectl start later: together with scheduledpool, they would overload their shared API server.
SLOWEST := ./test/alerts $(addprefix ./test/integration/,operations drains scheduledpool scheduledmachine providerid) ./test/sequences \
	$(addprefix ./test/integration/,crash aetherinstallation) ./controllers/scheduledmachine \
	$(addprefix ./test/e2e/,clusterctl providers aether kubeadm)
slowest-first = $(filter $(1),$(SLOWEST)) $(call suites-first,$(filter-out $(SLOWEST),$(1)))
suites-first = $(filter ./test/integration/%,$(1)) $(filter-out ./test/integration/%,$(1))
