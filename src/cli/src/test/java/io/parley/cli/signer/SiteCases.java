package io.parley.cli.signer;

import static io.parley.app.site.service.hub.SampleShops.PERIOD;
import static io.parley.app.site.service.hub.SampleShops.entry;
import static io.parley.app.site.service.hub.SampleShops.sale;
import static io.parley.cli.signer.CopyDraft.changed;
import static io.parley.cli.signer.SiteCase.Outcome.FALSE;
import static io.parley.cli.signer.SiteCase.Outcome.NOT_ALL_SIGNED;
import static io.parley.cli.signer.SiteCase.Outcome.PARTLY_CHECKED;
import static io.parley.cli.signer.SiteCase.Outcome.SIGNED;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.cloudevents.CloudEventHeaders;
import io.parley.api.cloudevents.CloudEventReader;
import io.parley.app.site.SiteCopy;
import io.parley.app.site.service.hub.SampleShops;
import io.parley.app.site.service.hub.SampleShops.Closed;
import io.parley.app.view.Correction;
import io.parley.cli.SampleLog;
import io.parley.cli.SampleStatements;
import io.parley.cli.signer.SiteCase.Outcome;
import io.parley.crdt.Origin;
import io.parley.entry.CorrectionBody;
import io.parley.entry.Original;
import io.parley.released.Released;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import io.parley.replica.internal.IdWindow;
import io.parley.retention.internal.Originals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Statements of honest and dishonest headquarters, whose copies come from real links. */
@NullMarked
public final class SiteCases {
  private static final String NOT_SIGNED = "is not signed by site berlin";
  private static final String ONE_BY_BERLIN = "1 entry signed by site berlin";
  private static final String ONE_BY_HEADQUARTERS = "1 entry signed only by headquarters";
  private static final String VOIDED = "1 credit signed only by headquarters";
  private static final long MONTH = TimeUnit.DAYS.toMicros(31);

  private final Path folder;
  private final List<SiteCase> all = new ArrayList<>();

  /** A dishonest headquarters takes its material from these shops. */
  private final SampleShops shops = new SampleShops("berlin", "paris");

  private final Entry copy = shops.sell("berlin", entry("acme", "1", 10));
  private final Entry replacement = shops.correctAtTheShop(copy, sale(11));

  private SiteCases(Path folder) {
    this.folder = folder;
  }

  public static List<SiteCase> in(Path folder) throws IOException {
    SiteCases cases = new SiteCases(folder);
    cases.sales();
    cases.corrections();
    cases.voids();
    cases.mishaps();
    cases.inventions();
    cases.alterations();
    cases.doublings();
    cases.reassignments();
    for (Released release : Released.withSites()) {
      cases.all.add(ReleasedCase.in(release, folder.resolve("released-" + release)));
    }
    return cases.all;
  }

  private void sales() throws IOException {
    SampleShops honest = new SampleShops("berlin", "paris");
    Entry first = honest.sell("berlin", entry("acme", "1", 1));
    honest.sell("berlin", entry("acme", "1", 2));
    honest.sell("paris", entry("acme", "1", 1));
    Entry plain = honest.sell("paris", entry("acme", null, 3));
    // The resolution of a fork writes an entry again, whose original the link has never sent.
    Stamp forked = new Stamp(new Origin("berlin", 7), 1, plain.timestamp());
    honest.sell(
        "berlin", NewEntry.copyOf(entry("acme", null, 3).at(forked, 0, plain.salt()), true));
    EntryAttributes numbered = new EntryAttributes("acme", Identity.of("till", 70_000), null);
    honest.sell("berlin", new NewEntry("default", "application/json", first.payload(), numbered));
    String event =
        "{\"specversion\":\"1.0\",\"id\":\"1\",\"source\":\"/till\",\"type\":\"sale\",\"subject\":\"acme\",\"partitionkey\":\"acme\",\"tokens\":5}";
    honest.sell(
        "paris",
        new CloudEventReader(SampleShops.STREAM, "till", 1, 1000, false)
            .read(
                "application/cloudevents+json",
                new CloudEventHeaders(new TreeMap<>()),
                event.getBytes(UTF_8))
            .entries()
            .get(0));
    Closed closed = honest.close(PERIOD);
    String byParis = "3 entries signed by site paris";
    add(
        "sales of all kinds",
        honest.log(),
        closed,
        honest.keys(),
        SIGNED,
        "4 entries signed by site berlin",
        byParis);
    add(
        "a site that the policy lacks",
        honest.log(),
        closed,
        honest.keys().replaceAll("site berlin.*", ""),
        PARTLY_CHECKED,
        byParis,
        "4 entries not checked, because the policy has no key of site berlin");
    closed.billed().remove(plain);
    for (Absence.Cause cause : List.of(Absence.Cause.ERASED, Absence.Cause.EXPIRED)) {
      List<Entry> log = new ArrayList<>(honest.log());
      log.set(log.indexOf(plain), plain.without(new Absence(cause, 1, "asked")));
      add(
          "a sale is " + cause,
          log,
          closed,
          honest.keys(),
          PARTLY_CHECKED,
          "2 entries signed by site paris",
          "1 entry absent, and so not checked");
    }
  }

  private void corrections() throws IOException {
    SampleShops honest = new SampleShops("berlin");
    Entry named = honest.sell("berlin", entry("acme", "1", 91));
    Entry plain = honest.sell("berlin", entry("acme", null, 5));
    honest.close(PERIOD);
    Entry corrected = honest.correctAtTheShop(named, sale(19));
    honest.correctAtTheShop(plain, null);
    close("a shop corrects", honest, SIGNED, ONE_BY_BERLIN, "2 credits signed by site berlin");
    String credit = "1 credit signed by site berlin";
    close(
        "a correction is stored again",
        honest.append(same(corrected)),
        SIGNED,
        ONE_BY_BERLIN,
        credit);
    honest.replaceAtHeadquarters(named, sale(20));
    close("headquarters replaces a sale", honest, NOT_ALL_SIGNED, ONE_BY_HEADQUARTERS, VOIDED);
  }

  private void voids() throws IOException {
    SampleShops chain = new SampleShops("berlin");
    Entry refund = chain.sell("berlin", entry("acme", "1", -400));
    Entry replaced = chain.correctAtTheShop(refund, sale(-300));
    Entry ofOther = chain.correctAtTheShop(chain.sell("berlin", entry("acme", "2", 1)), null);
    chain.close(PERIOD);
    var place = CorrectionBody.Place.of(refund);
    var body = new CorrectionBody("unwanted", "ann", place, place, null);
    chain.append(Correction.of(refund, IdWindow.EMPTY).entry(refund.stream(), "acme", body));
    Closed closed = chain.close(PERIOD);
    String sale = "1 credited entry signed by site berlin";
    List<Entry> log = new ArrayList<>(chain.log());
    add("headquarters voids a refund", log, closed, chain.keys(), SIGNED, sale, VOIDED);

    Entry cause = closed.causes().remove(0);
    log.set(log.indexOf(cause), cause.without(new Absence(Absence.Cause.ERASED, 1, "asked")));
    closed.causes().addAll(List.of(replaced, ofOther));
    List<String> texts = List.of("1 credit whose correction is not shown");
    SiteCase one =
        new SiteCase(
            folder.resolve("others pose as an erased void"),
            "usage",
            PERIOD,
            SIGNED,
            texts,
            List.of("PARTLY CHECKED", texts.get(0)));
    save(one, new SampleStatements(one.archive(), log, json -> json), closed, chain.keys());
  }

  private void mishaps() throws IOException {
    SampleShops honest = new SampleShops("berlin");
    honest.sell("berlin", entry("acme", null, 1));
    honest.restoreBetween("berlin", entry("acme", null, 2), entry("acme", null, 2));
    close("a shop is restored", honest, SIGNED, "3 entries signed by site berlin");

    SampleShops renewed = new SampleShops("berlin");
    renewed.sell("berlin", entry("acme", "1", 1));
    String outdated = renewed.keys();
    renewed.replace("berlin");
    renewed.sell("berlin", entry("acme", "2", 2));
    Closed closed = renewed.close(PERIOD);
    add(
        "a shop has a new key",
        renewed.log(),
        closed,
        renewed.keys(),
        SIGNED,
        "2 entries signed by site berlin");
    add(
        "the policy lacks the new key",
        renewed.log(),
        closed,
        outdated,
        FALSE,
        NOT_SIGNED,
        "new key");
  }

  private void inventions() throws IOException {
    NewEntry invented = entry("acme", "9", 99);
    NewEntry posing =
        new NewEntry(
            invented.stream(),
            invented.mediaType(),
            invented.payload(),
            invented.attributes().withWriter("site:berlin"));
    bill(
        "invented without a proof",
        PERIOD,
        NOT_ALL_SIGNED,
        ONE_BY_HEADQUARTERS,
        same(copy),
        posing);
    Entry ofImpostor = new SampleShops("first", "berlin").sell("berlin", invented);
    refute("invented with another key", NOT_SIGNED, same(ofImpostor));
    refute(
        "invented with a broken proof", NOT_SIGNED, changed(copy, it -> it.proof = new byte[] {1}));
    refute(
        "invented and sent down",
        "that site berlin has only received",
        shops.reflect("berlin", invented));
  }

  private void alterations() throws IOException {
    refute(
        "altered amount", NOT_SIGNED, changed(copy, it -> it.payload = sale(99).getBytes(UTF_8)));
    refute("altered type", NOT_SIGNED, changed(copy, it -> it.mediaType = "text/json"));
    refute("altered writer", "another writer", changed(copy, it -> it.writer = "site:paris"));
    byte[] raised =
        new String(replacement.payload(), UTF_8).replace(":11}", ":99}").getBytes(UTF_8);
    refute(
        "altered correction",
        NOT_SIGNED,
        same(copy),
        changed(replacement, it -> it.payload = raised));

    SampleShops crediting =
        new SampleShops().append(changed(copy, it -> it.payload = sale(1).getBytes(UTF_8)));
    crediting.close(PERIOD);
    Closed closed = crediting.append(same(replacement)).close(PERIOD);
    add("altered credit", crediting.log(), closed, shops.keys(), FALSE, NOT_SIGNED);
  }

  private void doublings() throws IOException {
    refute(
        "doubled under another id",
        "another id",
        same(copy),
        changed(copy, it -> it.identity = Identity.of("2")));
    refute(
        "doubled without an id", "another id", same(copy), changed(copy, it -> it.identity = null));
    refute(
        "made to look like a reused id",
        "another fingerprint",
        changed(copy, it -> it.fingerprint = copy.digest()));
    String ofNothing =
        Correction.named(replacement.mediaType()).copiedFrom("berlin", "other").mediaType();
    refute(
        "doubled by a misdirected correction",
        "another media type",
        same(copy),
        changed(replacement, it -> it.mediaType = ofNothing));

    SampleShops twice = new SampleShops().append(same(copy), copyFrom("bonn"));
    Closed closed = twice.close(PERIOD);
    String renamed = shops.keys() + shops.keys().replace("site berlin", "site bonn");
    add("doubled under a former name", twice.log(), closed, renamed, FALSE, "the same original");

    billBoth("doubled exactly", "identity", copy, copy);
    billBoth("billed before its replacement", "the same event", copy, replacement);
    billBoth("billed after its replacement", "the same event", replacement, copy);
    billBoth("a replacement is doubled", "the same event", replacement, replacement);
    Entry original = Originals.of(copy).orElseThrow();
    SampleShops later = new SampleShops("berlin");
    later.sell("berlin", entry("acme", "0", 1));
    billBoth(
        "a repeat is billed with the replacement",
        "the same event",
        later.sell("berlin", same(original)),
        replacement);
  }

  private void reassignments() throws IOException {
    refute("moved to another site", "is not signed by site paris", copyFrom("paris"));
    bill(
        "moved to an unknown site",
        PERIOD,
        PARTLY_CHECKED,
        "no key of site rome",
        copyFrom("rome"));
    Entry foreign = shops.sell("berlin", entry("zeta", "2", 10));
    refute("moved to another key", "another key", changed(foreign, it -> it.key = "acme"));
    Entry keyless = shops.sell("berlin", new NewEntry("application/json", copy.payload()));
    refute("given a key", "another key", changed(keyless, it -> it.key = "acme"));
    refute("moved to another stream", NOT_SIGNED, changed(copy, it -> it.stream = "usage.us"));
    bill(
        "moved to another period",
        "2027-02",
        FALSE,
        "another time",
        changed(copy, it -> it.time += MONTH));
    bill(
        "moved with its timestamp",
        "2027-02",
        FALSE,
        NOT_SIGNED,
        changed(
            copy,
            it -> {
              it.time += MONTH;
              it.timestamp += MONTH;
            }));

    SampleShops headquarters = new SampleShops().append(same(copy));
    Closed closed = headquarters.close(PERIOD);
    Map<String, String> forgeries =
        Map.of(
            "\"site\":\"berlin\",\"fields", "\"site\":\"paris\",\"fields", "\"10\"}}]", "\"9\"}}]");
    for (Map.Entry<String, String> forgery : forgeries.entrySet()) {
      SiteCase one =
          new SiteCase(
              folder.resolve("moved within the line " + all.size()),
              "usage",
              PERIOD,
              FALSE,
              List.of("other totals for stream usage.eu at site berlin"),
              List.of("splits the totals wrongly"));
      save(
          one,
          new SampleStatements(
              one.archive(),
              headquarters.log(),
              json -> json.replace(forgery.getKey(), forgery.getValue())),
          closed,
          shops.keys());
    }
  }

  private static NewEntry same(Entry entry) {
    return NewEntry.copyOf(entry, false);
  }

  private NewEntry copyFrom(String site) {
    return SiteCopy.of(Original.of(copy).orElseThrow(), site, 0);
  }

  private void refute(String name, String text, NewEntry... stored) throws IOException {
    bill(name, PERIOD, FALSE, text, stored);
  }

  /** A real node bills these entries, so that nothing but their proofs can be wrong. */
  private void bill(String name, String period, Outcome outcome, String text, NewEntry... stored)
      throws IOException {
    SampleShops headquarters = new SampleShops().append(stored);
    Closed closed = headquarters.close(period);
    add(name, headquarters.log(), closed, shops.keys(), outcome, text);
  }

  /** Bills two true copies, of which a real node would count one. */
  private void billBoth(String name, String text, Entry first, Entry second) throws IOException {
    SiteCase one =
        new SiteCase(
            folder.resolve(name),
            "usage",
            "2020-01",
            FALSE,
            List.of(text),
            List.of("its line has 2 entries, but the log has 1"));
    SampleStatements sample = new SampleStatements(one.archive());
    Entry[] billed = {sample.append(same(first)), sample.append(same(second))};
    sample.close(billed);
    save(
        one, sample, new Closed(one.period(), List.of(billed), List.of(), List.of()), shops.keys());
  }

  private void close(String name, SampleShops honest, Outcome outcome, String... texts)
      throws IOException {
    Closed closed = honest.close(PERIOD);
    add(name, honest.log(), closed, honest.keys(), outcome, texts);
  }

  private void add(
      String name, List<Entry> log, Closed closed, String keys, Outcome outcome, String... texts)
      throws IOException {
    SiteCase one =
        new SiteCase(
            folder.resolve(name),
            "usage",
            closed.period(),
            outcome,
            List.of(texts),
            List.of(texts));
    save(one, new SampleStatements(one.archive(), log, json -> json), closed, keys);
  }

  private void save(SiteCase one, SampleStatements sample, Closed closed, String keys)
      throws IOException {
    sample.publish();
    sample.save(
        one.file(), closed.billed(), closed.credited(), closed.causes().toArray(Entry[]::new));
    Files.writeString(one.policy(), SampleLog.POLICY + keys);
    all.add(one);
  }
}
