##@ Deprecated

.PHONY: test-thorough test-others test-punctual test-patient measure measure-fleet
test-thorough: test-integration ## Use test-integration
test-others: test-recovery test-slow ## Use test-recovery and test-slow
test-punctual: test-integration ## Use test-integration
test-patient: test-integration ## Use test-integration
measure: override ARGS += starts reboots nodes
measure: bench ## Use bench with ARGS='starts reboots nodes'
measure-fleet: override ARGS += clusters
measure-fleet: bench ## Use bench with ARGS=clusters
