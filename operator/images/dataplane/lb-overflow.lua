-- Lets a full HAProxy stop listening while the other one on its node has room. The kernel would go on giving it half of
-- the new connections, and they would hang.
--
-- Both never pause together: each one denies that it has room before it asks the other, and until it listens again.
local limit, port_a, port_b, room_path = ...
limit = tonumber(limit)
local OTHER_PORT = tonumber(os.getenv("MAINSTAY_HEALTH_PORT") == port_a and port_b or port_a)
local STOPPING = "/dev/shm/mainstay-stopping" -- see lb-stop.sh
local RESUME_BELOW = 0.9 * limit
local POLL_MILLIS = 50
local TIMEOUT_SECONDS = 0.25

local wake_up = core.queue()
local full, paused = false, false

local function connections()
  return core.frontends.api:get_stats().scur
end

local function is_stopping()
  local file = io.open(STOPPING)
  return file and file:close()
end

local function other_has_room()
  local socket = core.tcp()
  socket:settimeout(TIMEOUT_SECONDS)
  local status = socket:connect("127.0.0.1", OTHER_PORT)
    and socket:send("GET " .. room_path .. " HTTP/1.0\r\n\r\n")
    and socket:receive("*l")
  socket:close()
  return status ~= nil and status:find("^HTTP/1%.. 200") ~= nil
end

local function step()
  full = connections() >= (paused and RESUME_BELOW or limit)
  if full and select(2, pcall(other_has_room)) == true then
    paused = true
    core.frontends.api:pause()
  else
    core.frontends.api:resume()
    paused = false
  end
end

core.register_fetches("has_room", function()
  return (full or paused or connections() >= limit or is_stopping()) and "no" or "yes"
end)

core.register_action("full", { "tcp-req" }, function()
  if wake_up:size() == 0 then
    wake_up:push(true)
  end
end)

core.register_task(function()
  while true do
    if full then
      core.msleep(POLL_MILLIS)
    else
      wake_up:pop_wait()
    end
    step()
  end
end)
