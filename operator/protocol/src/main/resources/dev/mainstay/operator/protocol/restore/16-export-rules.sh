
# --- What "restore export" does with each object ---
#
# Prints a program for jq 1.6 or newer. It gets $volumes, $services and $workloads of the namespace, and
# $keep_status for a kind whose status is written by users. It prints these lines:
#   file PATH     followed by the object. kubectl creates the files in the order of their names
#   made TEXT     an object that create.sh creates
#   left TEXT     what is left out, and why
#   note TEXT     what the reader must know
#   before TEXT   a call of a function of create.sh; FILE stands for the last file
export_rules() {
  cat <<'JQ'
def group: .apiVersion | split("/")[:-1] | join("");
def id: [.kind, (group | select(. != ""))] | join(".");
def title: "\(id) \(.metadata.name)";
def line($type): $type + " " + gsub("[^ -~]"; "?");
def owner: [.metadata.ownerReferences[]? | select(.controller)][0];
def controller: owner | if . then id else null end;
def was_set($field): any(.metadata.managedFields[]?; .fieldsV1["f:spec"]["f:" + $field]);
def has_chosen_address: id == "Service" and (.spec.clusterIP // "None") != "None" and (was_set("clusterIP") or was_set("clusterIPs"));
def is_snapshot: id | test("^Volume(Group)?Snapshot[.](group)?snapshot[.]storage[.]k8s[.]io$");
def content: .status.boundVolumeSnapshotContentName // .status.boundVolumeGroupSnapshotContentName;

# Kubernetes' own controllers. Any other one may only have adopted the object.
def is_made_again: controller as $owner | any({
    "Pod": ["ReplicaSet.apps", "StatefulSet.apps", "DaemonSet.apps", "ReplicationController"],
    "EndpointSlice.discovery.k8s.io": ["Service", "Endpoints"], "PersistentVolumeClaim": ["Pod"], "ResourceClaim.resource.k8s.io": ["Pod"]
  }[id][]?; . == $owner);

# The workload of a revision. It adopts them again, and so has its history and the pods that served.
def workload: owner.uid as $uid
  | if id == "ReplicaSet.apps" or id == "ControllerRevision.apps" then [$workloads[] | select(.metadata.uid == $uid)][0] else null end;

# kubectl takes an object with this field for a list, and creates its entries instead, of any kind and in any
# namespace. Whoever may patch a custom resource whose CRD keeps unknown fields can add it.
def is_list: has("items");
def is_token: id == "Secret" and .type == "kubernetes.io/service-account-token";
def is_default_account: id == "ServiceAccount" and .metadata.name == "default";
def has_selector: .metadata.name as $name | any($services[]; .metadata.name == $name and .spec.selector != null);
def retained_volume: .metadata.uid as $uid
  | [$volumes[] | select(.spec.claimRef.uid == $uid and .spec.persistentVolumeReclaimPolicy == "Retain")][0];
def drop_annotations($pattern):
  if .metadata.annotations then .metadata.annotations |= with_entries(select(.key | test($pattern) | not)) else . end;

# A controller would make a Secret or a claim again too, but with another password or without the data.
def why_left_out:
  if is_list then "it has the field items, so kubectl would create the entries of that field instead"
  elif id == "Namespace" or (id == "PersistentVolumeClaim" and controller != "Pod") then null
  elif .metadata.deletionTimestamp then "it was being deleted"
  elif id == "Job.batch" then "it would run again"
  elif id == "Pod" and (.status.phase == "Succeeded" or .status.phase == "Failed") then "it had finished"
  elif is_snapshot then "it would take a new snapshot under the old name"
  elif workload then (if workload | why_left_out then "its \(owner.kind) is left out" else null end)
  elif is_made_again then "it belongs to its \(owner.kind), whose controller recreates it"
  elif controller and id != "Secret" then "it belongs to its \(owner.kind)"
  elif id == "Lease.coordination.k8s.io" then "its holder recreates it"
  elif is_default_account or (id == "ConfigMap" and .metadata.name == "kube-root-ca.crt")
    or (id == "Endpoints" and has_selector) then "Kubernetes recreates it"
  else null end;

# What pods need comes before them, and claims come before the StatefulSet that would make empty ones.
# A LimitRange may refuse older claims and pods. A new quota refuses everything until it is counted.
# Kubernetes deletes a token whose account is still missing. Another Service could get a chosen address.
def rank:
  if is_token then 80 elif workload then 65 elif has_chosen_address then 25 else {
    "Namespace": 10, "ServiceAccount": 20, "Secret": 20, "ConfigMap": 20, "PersistentVolumeClaim": 20,
    "Role.rbac.authorization.k8s.io": 20, "NetworkPolicy.networking.k8s.io": 20,
    "RoleBinding.rbac.authorization.k8s.io": 30, "Service": 30, "Pod": 40, "LimitRange": 50,
    "Deployment.apps": 70, "StatefulSet.apps": 70, "DaemonSet.apps": 70, "ReplicaSet.apps": 70,
    "ReplicationController": 70, "CronJob.batch": 70, "ResourceQuota": 90
  }[id] // 60 end;

# New objects get new UIDs, so an old owner reference would have the object deleted.
def cleaned:
  if id == "Namespace" then del(.spec)
  elif id == "Service" and .spec.clusterIP != "None" and (has_chosen_address | not) then del(.spec.clusterIP, .spec.clusterIPs)
  elif is_snapshot and content then .spec.source = {("v" + .kind[1:] + "ContentName"): content}
  elif is_token then del(.data.token, .data["ca.crt"]) | drop_annotations("^kubernetes.io/service-account.uid$")
  elif id == "Pod" then
    del(.spec.ephemeralContainers, .spec.priority, .spec.preemptionPolicy, .spec.overhead)
    | if was_set("nodeName") then . else del(.spec.nodeName) end
  elif id == "Job.batch" and .spec.manualSelector != true then
    del(.spec.selector, ((.metadata, .spec.template.metadata).labels | .["controller-uid", "batch.kubernetes.io/controller-uid"]))
  elif id == "PersistentVolume" then del(.spec.claimRef.uid, .spec.claimRef.resourceVersion)
  elif id == "PersistentVolumeClaim" then
    drop_annotations("^pv.kubernetes.io/|^volume.(beta.)?kubernetes.io/(selected-node|storage-provisioner)$")
    | if retained_volume then .spec.volumeName = retained_volume.metadata.name | del(.spec.dataSource, .spec.dataSourceRef)
      elif .status.phase != "Pending" then del(.spec.volumeName, .spec.dataSource, .spec.dataSourceRef)
      else . end
  else . end
  | .metadata.managedFields = ([.metadata.managedFields[]? | select(.subresource != "status")] | if any(.operation == "Apply") then . else [] end)
  | if is_default_account then del(.metadata.managedFields) else . end
  | .metadata |= ({name, namespace, labels, annotations, managedFields} | with_entries(select(.value | length > 0)))
  | if $keep_status then . else del(.status) end;

def file_name($prefix): $prefix + ("\(.kind | ascii_downcase)_\(.metadata.name)" | gsub("[^A-Za-z0-9._-]"; "_"))[:200];
def file($prefix): "file " + file_name($prefix), cleaned, (select($prefix != "left-out/") | title | line("made"));

# A volume may have been bound, or have got the policy Retain, only after the backup. Then create.sh finds it.
def bind_again: (.metadata.uid | @sh) as $uid
  | if retained_volume then (retained_volume | file("cluster/")), ("volume FILE \($uid)" | line("before"))
    else "claim FILE \($uid)" | line("before") end;

def notes:
  if id == "PersistentVolumeClaim" and retained_volume then
    "create.sh binds it to its retained volume \(retained_volume.metadata.name) again."
  elif id == "PersistentVolumeClaim" and .status.phase != "Pending" then
    "its volume \(.spec.volumeName) did not have the policy Retain, and A BACKUP OF ETCD DOES NOT HAVE THE DATA. If it got that policy later, create.sh binds it again. Otherwise the claim asks for a new, empty volume."
  elif is_token then "it gets a new token. Give that to the clients of the old one."
  elif (id == "StatefulSet.apps" and .status.currentRevision != .status.updateRevision and (.status.updatedReplicas // 0) < .status.replicas)
    or (id == "DaemonSet.apps" and (.status.updatedNumberScheduled // 0) < .status.desiredNumberScheduled) then
    "its rollout was not complete, and now ALL its pods get the newest template. If that is wrong, correct the file first."
  elif id == "Service" then
    ([.spec.ports[]?.nodePort, .spec.healthCheckNodePort | values | tostring] | select(length > 0)
      | "it asks for its old node ports (\(join(", "))). If one is taken now, remove it from the file."),
    (.status.loadBalancer.ingress[]? | "it had the address \(.ip // .hostname), and may get another one.")
  else empty end,
  (select((9007199254740993 | tostring) != "9007199254740993" and any(.. | numbers; . > 9007199254740991 or . < -9007199254740991))
    | "jq before 1.7 rounds its numbers of 16 or more digits. Compare them with \"restore read\".");

def settings_of_default_account:
  select(is_default_account and (cleaned | del(.apiVersion, .kind, .secrets, .metadata.name, .metadata.namespace)) != {metadata: {}})
  | "before default_account FILE", "note \(title): create.sh adds the settings that it lacks, such as imagePullSecrets.";

def notes_of_left_out:
  if is_list then "NOT RESTORED. Never give its file to kubectl as it is: the field items can hold objects of any kind and namespace."
  elif .metadata.deletionTimestamp then empty
  elif is_snapshot and content then
    "its data is in the \(.kind)Content \(content), if that was retained. To use it, remove the uid of its reference to the snapshot, and move the file up from left-out."
  elif why_left_out == "it belongs to its \(owner.kind)" and controller != "Job.batch" then
    "left out. The controller of \(controller) \(owner.name) may only have adopted it. If it does not come back, move its file up from left-out."
  else empty end;

if id == "CustomResourceDefinition.apiextensions.k8s.io" then
  file("cluster/"), "before definition FILE"
elif why_left_out then
  file("left-out/"), ("\(title): \(why_left_out)" | line("left")), settings_of_default_account, ("\(title): \(notes_of_left_out)" | line("note")),
  (select(is_list) | "before list FILE")
else
  file("\(rank)-"), ("\(title): \(notes)" | line("note")),
  (workload | values | "before revision_of FILE \(file_name("\(rank)-")).json"),
  (select(id == "PersistentVolumeClaim") | bind_again)
end
JQ
}

# write_objects DIRECTORY KEEP_STATUS applies the rules to the objects on its input. It collects the
# lines of each type in DIRECTORY/work. A file whose name is taken gets a number.
write_objects() {
  jq -r --argjson keep_status "$2" --slurpfile volumes "$1/work/volumes" --slurpfile services "$1/work/services" \
    --slurpfile workloads "$1/work/workloads" "$(export_rules)" | to=$1/ awk '
    /^file / {
      close(path)
      file = $2 ".json"
      for (n = 2; (getline ignored <(path = ENVIRON["to"] file)) >= 0; n++) { close(path); file = $2 "_" n ".json" }
      close(path)
      next
    }
    /^before / { sub(/ FILE/, " " file) }
    /^[a-z]/ { print substr($0, length($1) + 2) >>(ENVIRON["to"] "work/" $1); next }
    { print >path }'
}
