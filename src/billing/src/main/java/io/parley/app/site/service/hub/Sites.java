package io.parley.app.site.service.hub;

import io.parley.app.site.RefusedEntry;
import io.parley.app.site.Secret;
import io.parley.app.site.SiteDefinition;
import io.parley.app.site.proto.EntryName;
import io.parley.app.site.proto.ErasureMark;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.proto.Report;
import io.parley.app.site.proto.Rules;
import io.parley.app.site.proto.SiteAccess;
import io.parley.app.site.proto.SiteKey;
import io.parley.app.site.service.transfer.ErasedContents;
import io.parley.app.site.service.transfer.ErasureSender;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.LinkSettings;
import io.parley.app.site.service.transfer.Received;
import io.parley.app.site.service.transfer.Senders;
import io.parley.app.site.service.transfer.Shortfalls;
import io.parley.app.view.service.SiteReports;
import io.parley.entry.Original;
import io.parley.node.error.MergeConflictException;
import io.parley.node.retention.PolicyService;
import io.parley.node.state.DefinitionService;
import io.parley.node.writer.Write;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.Stamp;
import io.parley.replica.StreamPattern;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.Definition;
import io.parley.replica.internal.stream.Patterns;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Administers the sites at headquarters. Thread-safe. */
public final class Sites {
  /** The kind of a site's {@link Definition}. */
  public static final String KIND = "site";

  public static final String TEMPLATE = "site-template";

  private static final int MAX_SITES = 5000;
  private static final int MAX_TEMPLATES = 100;

  final Host host;
  final SiteDirectory directory;
  final Credentials credentials;
  final PinnedKeys keys;
  final Contacts contacts;
  final ErasureSender erasures;
  final ErasedContents contents;
  final Senders senders;
  final ManifestReceiver manifests;
  final Completeness completeness;
  private final DefinitionService definitions;
  private final RandomGenerator random;

  /**
   * @param random for tokens
   */
  public Sites(Host host, ErasureSender erasures, Senders senders, RandomGenerator random) {
    this.host = host;
    this.definitions = host.views().definitions();
    this.directory = new SiteDirectory(definitions);
    this.credentials = new Credentials(host.records());
    this.keys = new PinnedKeys(host.records());
    this.contacts = new Contacts(host);
    this.erasures = erasures;
    this.contents = erasures.contents();
    this.senders = senders;
    this.manifests = new ManifestReceiver(host);
    this.completeness =
        new Completeness(host, directory, credentials, contacts, senders, manifests);
    this.random = random;
  }

  public boolean isEmpty() {
    return directory.all().isEmpty();
  }

  /** As of the last second, without reading the store. */
  public List<String> knownNames() {
    return List.copyOf(directory.knownNames());
  }

  /** A token for {@link #putting} or {@link #replacing}. It is stored nowhere. */
  public Secret newToken(String name) {
    return Secret.create(SiteDefinition.requireName(KIND, name), random);
  }

  /** Creates or changes the token's site. The token counts only if the site is created. */
  public Write<DefinitionService.Stored> putting(Secret token, String json) {
    if (host.data().settings().get(LinkSettings.URL).isPresent()) {
      throw new MergeConflictException(
          "This node is part of a site (%s), and a site cannot have sites of its own"
              .formatted(LinkSettings.URL.name()));
    }
    SiteDefinition definition = SiteDefinition.parse(json);
    var _ = Site.rules(token.site(), definition, directory.templates()::get);
    Write<DefinitionService.Stored> put =
        definitions.putting(KIND, token.site(), definition.json().toString(), MAX_SITES);
    return Host.atomic(
        batch -> {
          DefinitionService.Stored stored = put.operation().stage(batch);
          if (stored.created()) {
            Credentials.issue(batch, token);
          }
          return stored;
        },
        put.bytes());
  }

  /** The harm that {@link #putting} does, in sentences. */
  public List<String> definitionLosses(String name, String json) {
    return losses(List.of(name), SiteDefinition.parse(json));
  }

  /** The harm that {@link #puttingTemplate} does, in sentences. */
  public List<String> templateLosses(String name, String json) {
    return losses(using(name), SiteDefinition.parseTemplate(json));
  }

  /** Names the hard limits on the streams that these sites would begin to get. */
  private List<String> losses(List<String> names, SiteDefinition next) {
    Set<String> added = new TreeSet<>();
    for (String name : names) {
      Rules before = directory.find(name).map(Site::rules).orElse(Rules.getDefaultInstance());
      Site.rules(name, next, directory.templates()::get).getDownList().stream()
          .filter(pattern -> !Patterns.anyCovers(before.getDownList(), pattern))
          .forEach(added::add);
    }
    return PolicyService.hardLimitsOn(host.store(), List.copyOf(added)).stream()
        .map("The hard limit of \"%s\" can delete entries before the sites get them."::formatted)
        .toList();
  }

  /** Whether a token is the site's current one. */
  public boolean isCurrent(Secret token) {
    return credentials.of(token.site()).getTokenHash().equals(token.hash());
  }

  /** Ends a site's access, and lets this token enrol its replacement. Its position stays. */
  public Write<Stamp> replacing(Secret token) {
    var _ = directory.get(token.site());
    return Host.atomic(batch -> Credentials.issue(batch, token), 0);
  }

  public Write<Stamp> revoking(String name) {
    var _ = directory.get(name);
    return Host.atomic(batch -> Credentials.revoke(batch, name), 0);
  }

  /** As {@link io.parley.node.backup.RestoredApplications#revokeAgain}. */
  public static int revokeAgain(WriteBatch batch, Map<String, byte[]> later) {
    return Credentials.revokeAgain(batch, later);
  }

  /** Deletes a site. Its position stays, so a new site of that name sends no entry twice. */
  public Write<Definition> deleting(String name) {
    Write<Definition> delete = definitions.deleting(KIND, SiteDefinition.requireName(KIND, name));
    return Host.atomic(
        batch -> {
          Definition deleted = delete.operation().stage(batch);
          Credentials.revoke(batch, name);
          return deleted;
        },
        0);
  }

  /** Lets a forked site send its logs again. What has arrived before is left out. */
  public Write<Received> resyncing(String name) {
    var _ = directory.get(name);
    return Host.atomic(
        batch -> {
          Progress progress = Received.from(batch, name).progress();
          if (progress.getForkedCount() == 0) {
            throw new MergeConflictException(
                "site \"%s\": it is not forked at this node, so it needs no resync"
                    .formatted(name));
          }
          return Received.store(batch, name, progress.toBuilder().setResync(true).build());
        },
        0);
  }

  /** Lets a site's link pass the entry that stops it. That entry then counts as lost. */
  public Write<Received> settingAside(String name, EntryName entry) {
    var _ = directory.get(name);
    Optional<EntryName> refused = Contacts.refused(contacts.last(name).contact().getReport());
    return Host.atomic(
        batch -> {
          Received present = Received.from(batch, name);
          if (present.progress().getAsideList().contains(entry)) {
            return present;
          }
          if (!refused.equals(Optional.of(entry))) {
            throw new MergeConflictException(
                "site \"%s\": got entry %s, but %s"
                    .formatted(
                        name,
                        RefusedEntry.text(entry),
                        refused
                            .map(one -> "the one that is refused is " + RefusedEntry.text(one))
                            .orElse("this node knows of no entry that is refused")));
          }
          return Received.store(
              batch, name, present.progress().toBuilder().addAside(entry).build());
        },
        0);
  }

  /** By name. */
  public List<Definition> templates() {
    return List.copyOf(directory.templates().values());
  }

  /** The names of the sites that use a template. */
  public List<String> using(String template) {
    return directory.all().stream()
        .filter(site -> site.definition() != null && template.equals(site.definition().template()))
        .map(Site::name)
        .toList();
  }

  /** Creates a template, or changes the rules of all its sites. */
  public Write<DefinitionService.Stored> puttingTemplate(String name, String json) {
    SiteDefinition template = SiteDefinition.parseTemplate(json);
    using(SiteDefinition.requireName("template", name)).forEach(template::rules);
    return definitions.putting(TEMPLATE, name, template.json().toString(), MAX_TEMPLATES);
  }

  public Write<Definition> deletingTemplate(String name) {
    List<String> sites = using(SiteDefinition.requireName("template", name));
    if (!sites.isEmpty()) {
      throw new MergeConflictException(
          "template \"%s\": it is used by %d of the sites, such as %s. Change or delete those first"
              .formatted(name, sites.size(), sites.get(0)));
    }
    return definitions.deleting(TEMPLATE, name);
  }

  /** The keys that have signed a site's entries, also after its deletion. The oldest first. */
  public List<SiteKey> keys(String name) {
    String record = SiteDefinition.requireName(KIND, name);
    if (directory.find(record).isEmpty() && !keys.exist(record)) {
      throw DefinitionService.unknown(KIND, name);
    }
    return keys.of(name);
  }

  /** The keys of those sites that have any, as a policy writes them. */
  public SortedMap<String, List<String>> keysOf(Collection<String> names) {
    SortedMap<String, List<String>> all = new TreeMap<>();
    names.forEach(name -> all.put(name, keys.of(name).stream().map(SiteKey::getVkey).toList()));
    all.values().removeIf(List::isEmpty);
    return all;
  }

  /** The names of the sites that send any of these streams, or have done so. */
  public List<String> sendingTo(List<StreamPattern> streams) {
    return Stream.concat(
            directory.all().stream().filter(site -> site.feeds(streams)).map(Site::name),
            senders.names().stream().filter(name -> completeness.hasSent(name, streams)))
        .distinct()
        .toList();
  }

  /** By name. */
  public List<SiteStatus> all() {
    Map<ErasureMark, List<ErasureCell>> pending = new HashMap<>();
    Map<String, Set<EntryRef>> takenBack = takenBack();
    return directory.all().stream().map(site -> status(site, pending, takenBack)).toList();
  }

  /** Throws an {@link io.parley.node.error.UnknownNameException} if there is none. */
  public SiteStatus status(String name) {
    return status(directory.get(name), new HashMap<>(), takenBack());
  }

  /** Whether a stream goes down to any site. */
  public boolean sends(String stream) {
    return directory.all().stream()
        .anyMatch(site -> Patterns.anyCovers(site.rules().getDownList(), stream));
  }

  /** The sites that have enrolled, and so can hold entries. */
  List<ErasedContents.Peer> peers() {
    return directory.all().stream()
        .filter(site -> credentials.of(site.name()).getEnrolled() > 0)
        .map(
            site ->
                new ErasedContents.Peer(
                    site.name(),
                    site.rules().getDownList(),
                    () ->
                        unconfirmed(
                            contacts.last(site.name()).contact().getReport(), new HashMap<>())))
        .toList();
  }

  /** A site's mark confirms nothing unless it includes the erasures from other sites. */
  private List<ErasureCell> unconfirmed(
      Report report, Map<ErasureMark, List<ErasureCell>> pending) {
    return pending.computeIfAbsent(
        report.getErasedRelayed() ? report.getErased() : ErasureMark.getDefaultInstance(),
        erasures::after);
  }

  /** The singly erased entries by eraser. A site's erasure is stored once per copy. */
  private Map<String, Set<EntryRef>> takenBack() {
    Map<String, Set<EntryRef>> erased = new HashMap<>();
    for (ErasureCell one : isEmpty() ? List.<ErasureCell>of() : host.removals().erasures().all()) {
      if (one.by() != null && one.entry() != null) {
        erased.computeIfAbsent(one.by(), first -> new HashSet<>()).add(one.entry());
      }
    }
    return erased;
  }

  private SiteStatus status(
      Site site,
      Map<ErasureMark, List<ErasureCell>> pending,
      Map<String, Set<EntryRef>> takenBack) {
    SiteAccess access = credentials.of(site.name());
    Received received = Received.from(host.records(), site.name());
    Contacts.Last last = contacts.last(site.name());
    Report report = last.contact().getReport();
    List<ErasureCell> unconfirmed =
        access.getEnrolled() == 0 ? List.of() : unconfirmed(report, pending);
    List<String> up = site.rules().getUpList();

    return new SiteStatus(
        site,
        state(site, access, received.progress(), last),
        access.getEnrolled(),
        last.contact().getTime(),
        last.node(),
        report,
        received.progress(),
        received.bytesOfDay(host.now()),
        up.isEmpty() ? 0 : received.position().complete(up),
        unconfirmed.size(),
        unconfirmed.isEmpty() ? 0 : unconfirmed.get(0).absence().time(),
        Shortfalls.of(host.records(), site.name()),
        takenBack.getOrDefault(Original.writer(site.name()), Set.of()).size(),
        manifests.of(site.name()).getUntil(),
        manifests.omissions(site.name()));
  }

  static SiteStatus.State state(
      Site site, SiteAccess access, Progress progress, Contacts.Last last) {
    Report report = last.contact().getReport();
    if (access.getRevoked()) {
      return SiteStatus.State.REVOKED;
    } else if (access.getCredentialHash().isEmpty()) {
      return SiteStatus.State.INVITED;
    } else if (progress.getForkedCount() > 0 && !progress.getResync()) {
      return SiteStatus.State.FORKED;
    } else if (site.problem() != null) {
      return SiteStatus.State.FAILING;
    } else if (report.getPaused()) {
      return SiteStatus.State.PAUSED;
    } else if (!last.connected()) {
      return SiteStatus.State.OFFLINE;
    }
    return report.hasFailure() ? SiteStatus.State.FAILING : SiteStatus.State.CONNECTED;
  }

  /** What the closing of a billing period learns about the sites. */
  public SiteReports reports() {
    return completeness;
  }
}
