# Creates the ScheduledMachine in nightly.yaml, and waits until it is Ready.
#
# kubernetes_manifest fails if a controller adds a finalizer that is not in the manifest, so this resource includes it.
# For a NodeGate, the finalizer is 5spot.finos.org/nodegate. For an AetherAddon, it is 5spot.finos.org/aetheraddon.
#
# CI checks the names of these finalizers, but does not run Terraform.
locals {
  nightly = yamldecode(file("nightly.yaml"))
}

resource "kubernetes_manifest" "nightly" {
  manifest = merge(local.nightly, {
    metadata = merge(local.nightly.metadata, { finalizers = ["5spot.finos.org/scheduledmachine"] })
  })
  wait {
    condition {
      type   = "Ready"
      status = "True"
    }
  }
  timeouts {
    delete = "30m" # Longer than it may take to drain the Node.
  }
}
