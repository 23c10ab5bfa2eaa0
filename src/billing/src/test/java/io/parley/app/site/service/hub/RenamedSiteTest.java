package io.parley.app.site.service.hub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.site.Proofs;
import io.parley.app.site.proto.Page;
import io.parley.app.site.service.hub.LinkedCluster.Member;
import io.parley.app.statement.Manifest;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.replica.internal.stream.StatementStreams;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a shop's manifests list after it has got the token of another name. */
class RenamedSiteTest {
  /** More entries than one step of a pass lists. */
  private static final int LONG_PASS = 4500;

  private final Company company = new Company(1);
  private final Member hq = company.entrance;
  private final Member shop = company.open("berlin");
  private String name = "berlin";

  @BeforeEach
  void bill() {
    hq.node.define("v", "{'streams':'sales.*','period':'day'}");
    company.settle();
  }

  private void sell(String stream, int count) {
    var sale = new NewEntry(stream, "text/plain", new byte[] {1}, EntryAttributes.NONE);
    shop.write(
        batch -> {
          for (int i = 0; i < count; i++) {
            batch.append(sale);
          }
        });
  }

  private void rename(String next) {
    company.shops.get(0).token = hq.define(next, Company.RULES);
    hq.node.write(hq.sites().revoking(name));
    name = next;
  }

  /** Makes a pass due, and cuts the line as soon as that pass has written a manifest. */
  private void interruptAPass() {
    shop.observer =
        changes -> {
          if (changes.entries().stream()
              .anyMatch(entry -> entry.stream().equals(StatementStreams.MANIFESTS))) {
            company.offline.add("berlin");
          }
        };
    company.advance(Duration.ofDays(1));
    company.settle();
    shop.observer = changes -> {};
  }

  private long listed(String site, String stream) {
    return shop.node.local.entries().stream()
        .filter(entry -> entry.stream().equals(StatementStreams.MANIFESTS))
        .map(Manifest::in)
        .filter(manifest -> manifest.site().equals(site))
        .flatMap(manifest -> manifest.items().stream())
        .filter(item -> item.stream().equals(stream))
        .count();
  }

  @Test
  void aPassEndsWithItsNameAndLeavesTheRestToTheNewOne() {
    sell("sales.unsent", LONG_PASS);
    interruptAPass();
    long before = listed("berlin", "sales.unsent");
    assertTrue(before > 0 && before < LONG_PASS, "listed " + before);

    rename("mitte");
    company.offline.clear();
    company.run(80);
    assertEquals(before, listed("berlin", "sales.unsent"));
    assertEquals(LONG_PASS - before, listed("mitte", "sales.unsent"));
  }

  /** Lists a sale of a stream that no name sends, and returns the manifests that went up. */
  private Page listASale() {
    List<Page> pages = new ArrayList<>();
    company.tamper =
        request -> {
          if (request.getPage().hasManifests()) {
            pages.add(request.getPage().getManifests());
          }
          return request;
        };
    sell("sales.unsent", 1);
    company.advance(Duration.ofDays(1));
    company.settle();
    assertEquals(1, listed("berlin", "sales.unsent"));
    return pages.get(pages.size() - 1);
  }

  @Test
  void theManifestsOfTheOldNameAreNotSentUnderTheNewOne() {
    var _ = listASale();
    Set<String> names = new HashSet<>();
    company.tamper =
        request -> {
          Proofs.verify(request.getPage().getManifests())
              .forEach(one -> names.add(Manifest.in(one.entry()).site()));
          return request;
        };
    rename("mitte");
    shop.restart();
    company.run(80);
    sell("sales.mitte", 1);
    company.advance(Duration.ofDays(1));
    company.settle();
    assertEquals(Set.of("mitte"), names);
  }

  @Test
  void aManifestThatAShopSendsUnderAnotherNameShowsNoOmission() {
    Page old = listASale();
    company.tamper =
        request ->
            request.hasPage()
                ? request.toBuilder()
                    .setPage(request.getPage().toBuilder().setManifests(old))
                    .build()
                : request;
    rename("mitte");
    sell("sales.mitte", 1);
    company.settle();
    var manifests = new ManifestReceiver(hq.sites().completeness.host());
    assertTrue(manifests.of("mitte").getLast() > 0);
    assertEquals(List.of(), manifests.omissions("mitte"));
    assertEquals(0, manifests.of("mitte").getUntil());
  }

  @Test
  void aSecondRenameStillSkipsWhatTheFirstNameHasListed() {
    sell("sales.mitte", LONG_PASS);
    sell("sales.berlin", 3);
    company.advance(Duration.ofDays(1));
    company.settle();
    assertEquals(3, listed("berlin", "sales.berlin"));

    rename("mitte");
    interruptAPass();
    long before = listed("mitte", "sales.mitte");
    assertTrue(before > 0 && before < LONG_PASS, "listed " + before);

    rename("ost");
    company.offline.clear();
    shop.restart();
    company.run(80);
    sell("sales.ost", 1);
    company.advance(Duration.ofDays(1));
    company.settle();
    assertEquals(1, listed("ost", "sales.ost"));
    assertEquals(0, listed("ost", "sales.berlin"));
  }
}
