# Without this, Argo CD shows every resource of Mainstay as healthy, even while the virtual IP is down.
# Add it to the ConfigMap of your installation:
#   kubectl -n argocd patch configmap argocd-cm --patch-file health.yaml
data:
  resource.customizations.health.mainstay.dev_ControlPlaneEndpoint: &health |
    if obj.metadata.deletionTimestamp ~= nil then
      return { status = "Progressing", message = "Being removed" }
    end
    if obj.status == nil or obj.status.conditions == nil
        or obj.status.observedGeneration ~= obj.metadata.generation then
      return { status = "Progressing", message = "Waiting for the operator" }
    end
    local conditions = {}
    for _, condition in ipairs(obj.status.conditions) do
      conditions[condition.type] = condition
    end
    -- A Service with one pod has no backup. That is its owner's choice, and no fault of the pool.
    if obj.kind == "AddressPool" then
      conditions["FaultTolerant"] = nil
    end
    -- A dead address comes before a pause or a roll-out. A new endpoint has no `failover` yet.
    local available = conditions["Available"]
    if obj.status.failover ~= nil and available ~= nil and available.status == "False" then
      return { status = "Degraded", message = available.message }
    end
    -- Backups and the drain guard go on during a pause, and so does their failure.
    local ready = conditions["Ready"]
    if ready ~= nil and (ready.reason == "BackupsFailing" or ready.reason == "GuardFailing") then
      return { status = "Degraded", message = ready.message }
    end
    -- The first of these that is true decides.
    local rules = {
      { "Stalled", "True", "Degraded" },
      { "Paused", "True", "Suspended" },
      { "Reconciling", "True", "Progressing" },
      { "Ready", "False", "Degraded" },
      { "FaultTolerant", "False", "Degraded" },
      { "AlarmsClear", "False", "Degraded" },
      { "Ready", "True", "Healthy" },
    }
    for _, rule in ipairs(rules) do
      local condition = conditions[rule[1]]
      if condition ~= nil and condition.status == rule[2] then
        return { status = rule[3], message = condition.message }
      end
    end
    return { status = "Progressing", message = "Not known yet" }
  resource.customizations.health.mainstay.dev_EtcdTopology: *health
  resource.customizations.health.mainstay.dev_AddressPool: *health
