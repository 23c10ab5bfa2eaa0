package io.parley.app.site.service.hub;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.access.Caller;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.api.tlog.PolicyText;
import io.parley.app.correction.http.CorrectionWrites;
import io.parley.app.site.Proofs;
import io.parley.app.site.Secret;
import io.parley.app.site.SiteCopy;
import io.parley.app.site.http.ViewSites;
import io.parley.app.site.proto.Page;
import io.parley.app.site.service.hub.LinkedCluster.Member;
import io.parley.app.statement.Statement;
import io.parley.app.statement.service.Books;
import io.parley.app.view.Correction;
import io.parley.app.view.query.Slice;
import io.parley.entry.FirstWrite;
import io.parley.head.Head;
import io.parley.local.MemoryTiles;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.internal.IdWindow;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.internal.Originals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A real headquarters whose view {@code usage} bills what real shops send. It has no time. */
@NullMarked
public final class SampleShops {
  public static final String PERIOD = "2027-01";
  public static final String STREAM = "usage.eu";
  private static final String VIEW = "usage";
  private static final String RULES =
      "{'up':{'streams':['usage.*','default'],'corrections':true},'down':{'streams':'usage.down'}}";

  private final Company company = new Company(1);
  private final Map<String, Member> shops = new HashMap<>();
  final Member hq = company.entrance;

  /** A statement's period, and the entries in its line for the key {@code acme}. */
  public record Closed(
      String period, List<Entry> billed, List<Entry> credited, List<Entry> causes) {}

  public SampleShops(String... names) {
    hq.node.define(
        VIEW,
        "{'streams':['usage.*','default'],'period':'month','values':{'x':{'sum':'/tokens'}}}");
    for (String name : names) {
      shops.put(name, company.open(name, hq.define(name, RULES), Duration.ZERO));
    }
  }

  public static String sale(int tokens) {
    return "{\"type\":\"call\",\"at\":\"2020-01-05\",\"model\":\"é\",\"tokens\":%s}"
        .formatted(tokens);
  }

  public static NewEntry entry(String key, @Nullable String id, int tokens) {
    return new NewEntry(
        STREAM,
        "application/json",
        sale(tokens).getBytes(UTF_8),
        new EntryAttributes(key, id == null ? null : Identity.of(id), "till"));
  }

  /** Returns the last entry of headquarters, which is the copy unless the link has stopped. */
  public Entry sell(String shop, NewEntry sale) {
    shops.get(shop).write(batch -> batch.append(sale));
    return delivered();
  }

  /** Corrects the original of a copy at its shop, and returns the correction's copy. */
  public Entry correctAtTheShop(Entry copy, @Nullable String replacement) {
    Entry original = Originals.of(copy).orElseThrow();
    shops
        .get(FirstWrite.site(copy))
        .node
        .correct(Correction.of(original, IdWindow.EMPTY), original, "acme", replacement);
    return delivered();
  }

  public void replaceAtHeadquarters(Entry copy, String replacement) {
    Caller ann = new Caller("ann", Set.of(Role.CORRECTOR), () -> true);
    String body =
        "{\"reason\":\"typo\",\"origin\":\"%s\",\"sequence\":%s,\"json\":%s}"
            .formatted(copy.origin(), copy.sequence(), replacement);
    new CorrectionWrites(
            hq.node.data, hq.node.apps.corrections(), ann, STREAM, "application/json", false)
        .write(body.getBytes(UTF_8), null)
        .toCompletableFuture()
        .join();
  }

  /** Headquarters appends these without any check. */
  public SampleShops append(NewEntry... entries) {
    hq.write(batch -> List.of(entries).forEach(batch::append));
    return this;
  }

  /** Sends an entry down to a shop, and makes a copy of what the shop has then signed. */
  public NewEntry reflect(String name, NewEntry entry) {
    append(new NewEntry("usage.down", entry.mediaType(), entry.payload(), entry.attributes()));
    company.run(8);
    Member shop = shops.get(name);
    Page.Builder page = Page.newBuilder();
    Proofs.add(
        page,
        shop.feed("usage.down"),
        origin ->
            shop.node.local.heads().logs().get(origin).heads().stream()
                .max(Comparator.comparingLong(Head::size))
                .orElseThrow(),
        new MemoryTiles(shop.node.store));
    return SiteCopy.of(Proofs.verify(page.build()).get(0), name, 0);
  }

  /** The shop gets a new machine, with another key. */
  public void replace(String name) {
    Secret token = hq.sites().newToken(name);
    hq.node.write(hq.sites().replacing(token));
    shops.put(name, company.open(name, token, Duration.ZERO));
  }

  /** The shop sends a sale, loses it in a restore, and sends another with the same sequence. */
  public void restoreBetween(String name, NewEntry lost, NewEntry next) {
    List<Changes> dump = shops.get(name).dump();
    sell(name, lost);
    shops.get(name).restore(dump);
    sell(name, next);
    hq.node.write(hq.sites().resyncing(name));
    company.run(8);
  }

  private Entry delivered() {
    company.run(8);
    return log().stream()
        .filter(entry -> !entry.stream().equals(StatementStreams.MANIFESTS))
        .reduce((earlier, later) -> later)
        .orElseThrow();
  }

  public List<Entry> log() {
    return hq.node.local.entries();
  }

  public Closed close(String period) {
    company.advance(Duration.ofDays(60));
    company.close(VIEW, period, true);
    Books books = hq.statements.books(hq.node.views.get(VIEW));
    Statement last = books.chain().all().get(books.chain().all().size() - 1);
    Closed closed = new Closed(period, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    books.forEachEntry(last, "acme", row -> closed.billed().add(log().get((int) row.sequence())));
    books.forEachCredit(
        last,
        "acme",
        credit -> {
          closed.credited().add(log().get((int) credit.row.sequence()));
          credit
              .cause(row -> Optional.of(log().get((int) row.sequence())))
              .ifPresent(closed.causes()::add);
        });
    return closed;
  }

  ViewSites viewSites() {
    return new ViewSites(hq.node.views.get(VIEW), hq.statements, hq.sites());
  }

  /** The lines that a policy has for the shops. */
  public String keys() {
    return PolicyText.ofSites(viewSites().keys(Rights.ALL, Slice.ALL));
  }
}
