# A health check that makes Argo CD use the Ready, Stalled and Paused conditions of this provider's objects.
#
# With this check, put these objects in the last sync wave of an Application without PostSync hooks. Otherwise, one
# paused schedule, cordoned Node or failed host blocks the sync, and can block all later commits.
# If a ScheduledPool has nodeTaints, its pool belongs in that wave too.
# See docs/how-to/git-to-production.md#order-the-sync-waves.
#
# This file is a patch for Argo CD's own ConfigMap. Do not apply it, because that can remove your other settings:
#
#   kubectl -n argocd patch configmap argocd-cm --patch-file examples/gitops/argocd-cm.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: argocd-cm
data:
  resource.customizations.health.5spot.finos.org_ScheduledMachine: &health |
    local health = {status = "Progressing", message = "Waiting for the manager"}
    if obj.status == nil or obj.status.conditions == nil then
      return health
    end
    for _, condition in ipairs(obj.status.conditions) do
      if condition.type == "Paused" and condition.status == "True" then
        return {status = "Suspended", message = condition.message}
      end
      if condition.observedGeneration == obj.metadata.generation then
        if condition.type == "Ready" then
          health.message = condition.message
          if condition.status == "True" or condition.reason == "Upcoming" or condition.reason == "Ended" then
            health.status = "Healthy"
          end
        elseif condition.type == "Stalled" and condition.status == "True" then
          health.status = "Degraded"
        end
      end
    end
    return health
  resource.customizations.health.5spot.finos.org_ScheduledPool: *health
  resource.customizations.health.5spot.finos.org_Booking: *health
  resource.customizations.health.5spot.finos.org_AetherAddon: *health
  resource.customizations.health.5spot.finos.org_NodeGate: *health
  resource.customizations.health.5spot.finos.org_AetherInstallation: *health
