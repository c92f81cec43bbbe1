---
apiVersion: "v1"
kind: "ConfigMap"
metadata:
  annotations:
    mainstay.dev/config-hash: "4b91a12534"
  labels:
    app.kubernetes.io/managed-by: "mainstay"
    app.kubernetes.io/name: "mainstay"
    mainstay.dev/component: "lb"
    mainstay.dev/endpoint: "main"
  name: "mainstay-main-lb-4b91a12534"
  namespace: "mainstay-system"
data:
  haproxy.cfg: |
    # lb
  servers.lua: |
    -- Keeps the API servers of a running HAProxy equal to the list that the kubelet delivers, so that a node can join or
    -- leave without ending the connections to the others. It comes with haproxy.cfg, because a resource may pin an older image.
    local SOCKET, CHECKED_OPTIONS, TLS_OPTIONS = ...
    local FILE = "/etc/mainstay/servers/servers" -- in memory: HAProxy must not wait for a disk
    local LONGEST = 65536
    local NODE = os.getenv("NODE_NAME") or ""
    local REMOVED_SECONDS = 50 -- as long as a HAProxy that stops keeps its connections

    -- Clients wait until last-resort has a server, so it comes last.
    local BACKENDS = { { "apiservers", CHECKED_OPTIONS }, { "check", TLS_OPTIONS }, { "local", "" }, { "last-resort", "" } }

    local function read()
      local file = io.open(FILE)
      if not file then
        return ""
      end
      local text = file:read(LONGEST) or ""
      file:close()
      return text
    end

    -- Returns nil for a list that is empty or damaged.
    local function parse(text)
      local list = { id = text:match("^mainstay%-servers 1\nid (%x+)\n.*\nend\n$"), text = text }
      for line in text:gmatch("\nserver ([^\n]*)") do
        local name, address, port = line:match("^(%w[%w._-]*) ([%x.:]+) (%d+)$")
        if not name then
          return nil
        end
        list[#list + 1] = { name = name, address = address, port = port }
      end
      return list.id and #list > 0 and list or nil
    end

    -- A HAProxy without servers would take half of the node's connections, and serve none.
    local wanted = parse(read()) or error(FILE .. " lists no API server", 0)
    local applied = { id = "" }
    local addresses = {} -- by name, also of removed servers
    local removed = {} -- by name, the seconds since the removal
    local started = false

    local function find(backend, name)
      local proxy = core.backends[backend]
      return proxy and proxy.servers[name]
    end

    local function is_up(server)
      local status = server:get_stats().status
      return not status:find("^DOWN") and not status:find("^MAINT")
    end

    local function is_drained(server)
      local draining = server:is_draining()
      return draining ~= false and draining ~= 0
    end

    -- Lua has no functions that add or delete a server.
    local function command(line)
      local socket = core.tcp()
      socket:settimeout(2)
      local answer = socket:connect(SOCKET) and socket:send(line .. "\n") and socket:receive("*a")
      socket:close()
      return answer or "the runtime socket does not answer"
    end

    -- At the start a server counts as up until its first check. Later it must pass its checks first.
    local function admit(backend, options, entry)
      if not find(backend, entry.name) then
        local answer = command(("add server %s/%s %s:%s %s"):format(backend, entry.name, entry.address, entry.port, options))
        if not find(backend, entry.name) then
          error(answer, 0)
        end
      end
      local one = find(backend, entry.name)
      local unproven = started and options == CHECKED_OPTIONS
      one:check_enable()
      if unproven then
        one:set_drain()
        one:check_force_down()
      end
      if addresses[entry.name] then
        one:set_addr(entry.address, entry.port)
      end
      one:set_ready()
    end

    -- The ACL exists only if haproxy.cfg closes its port on the nodes' own addresses.
    local function list_nodes(list)
      for _, entry in ipairs(applied) do
        pcall(core.del_acl, "virt@nodes", entry.address)
      end
      for _, entry in ipairs(list) do
        pcall(core.del_acl, "virt@nodes", entry.address) -- after an attempt that has failed
        pcall(core.add_acl, "virt@nodes", entry.address)
      end
    end

    local function apply(list)
      list_nodes(list)
      local changed, listed = {}, {}
      for _, entry in ipairs(list) do
        listed[entry.name] = true
        if removed[entry.name] or addresses[entry.name] ~= entry.address .. " " .. entry.port then
          changed[#changed + 1] = entry
        end
      end
      for _, backend in ipairs(BACKENDS) do
        for _, entry in ipairs(changed) do
          if backend[1] ~= "local" or (core.backends["local"] and entry.name == NODE) then
            admit(backend[1], backend[2], entry)
          end
        end
      end
      for _, entry in ipairs(changed) do
        addresses[entry.name], removed[entry.name] = entry.address .. " " .. entry.port, nil
      end
      for name in pairs(addresses) do
        removed[name] = not listed[name] and (removed[name] or 0) or nil
      end
      applied, started = list, true
    end

    -- Repeated every second, because the node agent may have enabled the server before it saw the new list.
    local function retire(name)
      local gone = true
      for _, backend in ipairs(BACKENDS) do
        local one = find(backend[1], name)
        if one then
          gone = false
          one:set_maint()
          if removed[name] >= REMOVED_SECONDS then
            one:shut_sess()
          end
          if removed[name] > 0 and one:get_stats().scur == 0 then
            command(("del server %s/%s"):format(backend[1], name))
          end
        end
      end
      removed[name] = not gone and removed[name] + 1 or nil
      addresses[name] = not gone and addresses[name] or nil
    end

    -- Only PreferLocal has this backend. "track" does not work for a server that is added at run time.
    local function mirror_local()
      local own, copy = find("apiservers", NODE), find("local", NODE)
      if own and copy and not removed[NODE] then
        copy[is_drained(own) and "set_drain" or "set_ready"](copy)
        copy[is_up(own) and "check_force_up" or "check_force_down"](copy)
      end
    end

    local function step()
      local text = read()
      wanted = text ~= wanted.text and parse(text) or wanted
      if wanted ~= applied then
        apply(wanted)
      end
      for name in pairs(removed) do
        retire(name)
      end
      mirror_local()
    end

    core.register_task(function()
      local logged
      while true do
        local worked, problem = pcall(step)
        if not worked and problem ~= logged then
          core.Warning("cannot update the API servers: " .. tostring(problem))
        end
        logged = problem
        core.sleep(1)
      end
    end)

    -- The listeners are open some milliseconds before the first list is applied.
    core.register_action("await_servers", { "tcp-req", "http-req" }, function()
      for _ = 1, 200 do
        if started then
          return
        end
        core.msleep(5)
      end
    end)

    -- use-server skips a server that is down, but not one that is drained.
    core.register_fetches("local_server", function()
      local one = find("apiservers", NODE)
      return one and not is_drained(one) and "usable" or "unusable"
    end)

    core.register_fetches("servers_id", function()
      return applied.id
    end)

    core.register_fetches("servers_json", function()
      local parts = {}
      for i, entry in ipairs(applied) do
        parts[i] = ('{"name":"%s","up":%s}'):format(entry.name, is_up(find("apiservers", entry.name)))
      end
      return "[" .. table.concat(parts, ",") .. "]"
    end)

    core.register_service("servers", "http", function(applet)
      local page = ""
      for _, entry in ipairs(applied) do
        page = page .. ("%s %s %s\n"):format(entry.name, entry.address, entry.port)
      end
      applet:set_status(200)
      applet:add_header("content-type", "text/plain")
      applet:add_header("content-length", #page)
      applet:start_response()
      applet:send(page)
    end)
immutable: true
