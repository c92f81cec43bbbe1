package dev.mainstay.operator.agent.config;

import dev.mainstay.operator.agent.action.ActionExecutor;
import dev.mainstay.operator.agent.addresses.Adoption;
import dev.mainstay.operator.agent.addresses.HolderCheck;
import dev.mainstay.operator.agent.addresses.Takeover;
import dev.mainstay.operator.agent.node.AgentConfig;
import dev.mainstay.operator.agent.node.EndpointAgentContext;
import dev.mainstay.operator.agent.node.HostSystem;
import dev.mainstay.operator.agent.node.Keepalived.Task;
import dev.mainstay.operator.agent.node.NodeSnapshot;
import dev.mainstay.operator.agent.node.RunFolder;
import dev.mainstay.operator.protocol.config.NodeConfig.Vip;
import dev.mainstay.operator.protocol.config.NodeConfig.Vrrp;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Puts new configurations of keepalived in force, if nothing is wrong with them. */
public final class ConfigLoader {
  /** A refused text is checked again, because an interface may come up later. */
  private static final int RETRY_MILLIS = 10_000;

  private static final int MISSING_MILLIS = 2000;
  private static final int STOP_MILLIS = 3000;
  private static final int PAUSE_MILLIS = 100;
  private static final long NEVER = -1;

  private final EndpointAgentContext machine;
  private final RunFolder files;
  private final ConfigFolder source;
  private final ActionExecutor executor;
  private final HolderCheck holders;
  private final Supplier<NodeSnapshot> snapshot;
  private final Adoption adoption;
  private final Takeover takeover;

  /** The newest text, whether it is in force or not. */
  private @Nullable String seen;

  /** Hash of a configuration that keepalived reloads, if the file system refused the link. */
  private String told = "";

  private String refused = "";
  private long considered;
  private long missingSince = NEVER;

  /**
   * Creates it.
   *
   * @param snapshot observes the node
   * @param guard watches keepalived while the search for a holder takes long
   */
  public ConfigLoader(
      EndpointAgentContext machine,
      ConfigFolder source,
      Supplier<NodeSnapshot> snapshot,
      Adoption adoption,
      Takeover takeover,
      Runnable guard) {
    this.machine = machine;
    this.files = machine.files();
    this.source = source;
    this.executor = new ActionExecutor(machine);
    this.holders = new HolderCheck(machine, guard);
    this.snapshot = snapshot;
    this.adoption = adoption;
    this.takeover = takeover;
    this.seen = files.activeText();
  }

  /** Why the newest text is not in force; empty text if it is. */
  public String refused() {
    return refused;
  }

  /** What can happen to the configuration in one round. */
  public enum Change {
    NONE,
    ACCEPTED,
    LEFT
  }

  public Change next() {
    String text = source.text();
    if (text != null) {
      missingSince = NEVER;
      boolean again = !refused.isEmpty() && machine.time().millis() - considered >= RETRY_MILLIS;
      return (!text.equals(seen) || again) && consider(text) ? Change.ACCEPTED : Change.NONE;
    }
    if (!files.active().exists() || !source.leftOut()) {
      return Change.NONE;
    }
    if (missingSince == NEVER) {
      missingSince = machine.time().millis();
    }
    if (machine.time().millis() - missingSince < MISSING_MILLIS) {
      return Change.NONE;
    }
    leave();
    return Change.LEFT;
  }

  private boolean consider(String text) {
    considered = machine.time().millis();
    try {
      Path proposed = files.propose(text);
      seen = text;
      AgentConfig candidate = AgentConfig.parse(text);
      executor.carryOut(Adoption.dropCopies(candidate, snapshot.get(), source::servedElsewhere));
      Optional<String> refusal = refusal(candidate, proposed);
      if (refusal.isPresent()) {
        refuse(refusal.get());
        return false;
      }
      executor.carryOut(adoption.begin(candidate, snapshot.get()));
      files.accept();
      takeover.end();
      machine.log(
          "generation %d (%s) accepted".formatted(candidate.generation(), candidate.hash()));
    } catch (IOException e) {
      refuse("%s cannot be written: %s".formatted(files.folder(), reason(e)));
      return false;
    }
    refused = "";
    return true;
  }

  private static String reason(IOException e) {
    String reason = e instanceof FileSystemException f ? f.getReason() : e.getMessage();
    return ConfigRefusals.plain(String.valueOf(reason));
  }

  private Optional<String> refusal(AgentConfig candidate, Path proposed) {
    Optional<String> foreign =
        ConfigRefusals.foreign(candidate, source.node(), machine.node().links());
    if (foreign.isPresent()) {
      return foreign;
    }
    if (!candidate.isKeepalived()) {
      return Optional.empty();
    }
    HostSystem.Output test =
        machine.node().run("keepalived", "--config-test", "--use-file", proposed.toString());
    long begun = machine.time().millis();
    return test.ok()
        ? Adoption.unknown(candidate, snapshot.get()).stream()
            .flatMap(
                vip ->
                    candidate.all().vrrp(vip.address()).flatMap(v -> start(vip, v, begun)).stream())
            .findFirst()
        : Optional.of(ConfigRefusals.complaint(test.text()));
  }

  /** Why keepalived must not begin with a virtual IP that it does not have yet. */
  private Optional<String> start(Vip vip, Vrrp vrrp, long begun) {
    return source.servedElsewhere(vip) ? holders.unheard(vrrp, begun) : holders.foreign(vrrp);
  }

  /** The log says it once; the status repeats it. */
  private void refuse(String reason) {
    if (!reason.equals(refused)) {
      machine.log("configuration refused, keeping the last valid one: " + reason);
    }
    refused = reason;
  }

  /**
   * Tells keepalived to reload if it runs another configuration than the one in force. A
   * configuration may also be accepted while keepalived starts, or just before the agent restarts.
   */
  public void reload() {
    String hash = files.active().hash();
    if (files.told() || hash.isEmpty() || hash.equals(told)) {
      return;
    }
    NodeSnapshot now = snapshot.get();
    Task keepalived = now.keepalived().parent();
    if (now.active().isKeepalived() && !keepalived.runs()) {
      return;
    }
    try {
      files.tell();
      told = "";
    } catch (IOException e) {
      machine.log("cannot record the reload of keepalived: " + reason(e));
      told = hash;
    }
    if (now.active().isKeepalived()) {
      machine.node().signal(keepalived.pid(), "HUP");
      machine.log(
          "reloading keepalived for generation %d (%s)"
              .formatted(now.active().generation(), now.active().hash()));
    }
    executor.carryOut(takeover.begin(now));
  }

  private void leave() {
    NodeSnapshot now = snapshot.get();
    var departure = Departure.of(now, adoption.lent(now), source.removed());
    executor.carryOut(departure.before());
    try {
      // First the file, so that the restarted container waits instead of starting keepalived again.
      files.leave();
      seen = null;
      stop();
      executor.carryOut(departure.after(machine.label()));
      files.forgetStates();
    } catch (IOException e) {
      machine.log("the old configuration cannot be removed: " + e.getMessage());
    }
  }

  private void stop() {
    Task keepalived = snapshot.get().keepalived().parent();
    if (keepalived.runs()) {
      machine.node().signal(keepalived.pid(), "TERM");
    }
    long end = machine.time().millis() + STOP_MILLIS;
    while (snapshot.get().keepalived().parent().runs() && machine.time().millis() < end) {
      machine.time().sleep(PAUSE_MILLIS);
    }
  }
}
