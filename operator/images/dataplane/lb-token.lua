-- Keeps the token of the health checks in a map of HAProxy. The kubelet fills, changes and empties the file while
-- HAProxy runs. Without this, each change would need a restart, which ends the clients' connections.
local FILE = "/etc/mainstay/health-check/token"
local MAP = "virt@authorization"
local PAUSE_SECONDS = 5
local LONGEST = 8192

-- HAProxy must not wait for a disk. The volume of a Secret is in memory.
local function read_token()
  local file = io.open(FILE)
  if not file then
    return nil
  end
  local text = file:read(LONGEST) or ""
  file:close()
  -- Any other character could break the request, and every API server would count as down.
  return text:match("^([%w._~+/=-]+)%s*$")
end

core.register_task(function()
  while true do
    local token = read_token()
    core.set_map(MAP, "token", token and "Bearer " .. token or "")
    core.sleep(PAUSE_SECONDS)
  end
end)
