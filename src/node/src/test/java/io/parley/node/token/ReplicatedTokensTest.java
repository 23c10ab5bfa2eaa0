package io.parley.node.token;

import static io.parley.access.Role.ADMIN;
import static io.parley.access.Role.READER;
import static io.parley.access.Role.WRITER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.parley.access.Caller;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.local.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tokens at other nodes than their issuer's. */
class ReplicatedTokensTest {
  private final TokenCluster cluster = new TokenCluster(1);
  private final TokenHost n1 = cluster.start("n1");
  private final TokenHost n2 = cluster.start("n2");
  private final Caller admin = n1.ownUser("admin", ADMIN, null);

  private void heal() {
    cluster.cutOff.clear();
    cluster.run(15);
  }

  private void sweep(TokenHost node) {
    for (int i = 0; i < 2; i++) {
      node.tokens.sweep(cluster.now());
      cluster.run(5);
    }
  }

  @Test
  void aNodeThatIsCutOffAcceptsNewTokensAndRevokesThem() {
    cluster.cutOff.add("n2");
    cluster.run(60);
    Issued token = n1.create(admin, ADMIN);
    Issued link = n1.link(admin);
    cluster.pass(Duration.ofMinutes(10));
    n2.accepts(link);
    Issued child = n2.link(n2.accepts(token));
    n1.accepts(child);
    n2.revoke(n2.accepts(token), token.id());
    n2.refuses(child, "revoked");
    Issued later = n1.create(n1.accepts(token), READER);
    heal();
    for (TokenHost node : List.of(n1, n2)) {
      List.of(token, child, later).forEach(one -> node.refuses(one, "revoked"));
      assertFalse(node.listed(admin).contains(later.id()));
      node.accepts(link);
    }
  }

  @Test
  void narrowingAUserEndsWhatExceedsTheNewAccessForGood() {
    Caller ann = n1.clusterUser("ann", WRITER, null);
    Issued wide = n1.create(ann, WRITER);
    Issued linkOfWide = n1.link(n1.accepts(wide));
    Issued narrow = n1.create(ann, READER);
    Issued link = n1.link(ann);
    heal();
    n2.clusterUser("ann", READER, null);
    List.of(wide, linkOfWide).forEach(one -> n2.refuses(one, "its issuer"));
    List.of(narrow, link).forEach(n2::accepts);
    n2.clusterUser("ann", READER, "readStreams=a");
    n2.tokens.review("ann");
    n2.clusterUser("ann", ADMIN, null);
    heal();
    List.of(wide, linkOfWide, narrow, link).forEach(one -> n1.refuses(one, "revoked"));
  }

  @Test
  void aRemovalAlsoEndsWhatTheUserIssuedMeanwhileEvenIfTheNameIsReused() {
    Caller ann = n1.clusterUser("ann", WRITER, null);
    heal();
    cluster.cutOff.add("n2");
    n2.removeClusterUser("ann");
    List<Issued> late = new ArrayList<>(List.of(n1.create(ann, WRITER), n1.link(ann)));
    Issued fresh = n2.link(n2.clusterUser("ann", WRITER, null));
    cluster.run(90);
    late.add(n1.create(ann, READER));
    late.forEach(one -> n2.refuses(one, "revoked"));
    heal();
    late.forEach(one -> n1.refuses(one, "revoked"));
    n1.accepts(fresh);
  }

  @Test
  void aNodesOwnUserTakesItsTokensAlongButNotAfterOneBadRead() {
    List<Issued> issued = List.of(n1.create(admin, WRITER), n1.link(admin));
    heal();
    n1.ownUsers.clear();
    issued.forEach(one -> n1.refuses(one, "its issuer"));
    List.of(n1, n2, n2).forEach(node -> node.tokens.sweep(cluster.now()));
    heal();
    issued.forEach(n2::accepts);
    n1.tokens.sweep(cluster.now());
    heal();
    issued.forEach(one -> n2.refuses(one, "revoked"));
  }

  @Test
  void aNodesOwnUserLimitsTheTokensOfTheClustersUserThere() {
    Issued token = n1.create(n1.clusterUser("ann", WRITER, null), WRITER);
    heal();
    n2.ownUser("ann", READER, null);
    n2.tokens.review("ann");
    heal();
    n2.refuses(token, "its issuer");
    n1.accepts(token);
  }

  @Test
  void peersCannotAdministerANodeWithAUsersFile() {
    TokenHost guarded = cluster.start("n3", new MemoryStore(), 0, true);
    Issued own = guarded.create(guarded.ownUser("admin", ADMIN, null), ADMIN);
    Issued foreign = n1.create(admin, ADMIN);
    heal();
    guarded.accepts(own);
    guarded.accepts(n1.create(admin, WRITER));
    guarded.refuses(foreign, "users-file");
    guarded.refuses(n1.session("ann", ADMIN, false), "users-file");
    guarded.refuses(n1.link(n1.ownUser("bob", READER, null)), "its issuer");
  }

  private Issued signOn(String subject, String alias, Role role) {
    return n1.tokens.session(subject, alias, Set.of(role), Rights.ALL, Duration.ofHours(8), false);
  }

  @Test
  void anAliasGrantsNothingButServesToRevoke() {
    Issued ann = signOn("17", "ann", ADMIN);
    Issued token = n1.create(n1.accepts(ann), WRITER);
    Issued lasting = n1.link(n1.accepts(ann));
    Issued impostor = signOn("18", "ann", READER);
    Issued link = n1.link(n1.accepts(impostor));
    Issued bob = signOn("19", "bob", READER);
    heal();
    assertEquals("sso:18", n2.accepts(impostor).name());
    assertEquals(Set.of(), n2.listed(n2.accepts(impostor)));
    assertEquals("ann", ((Claims) n2.accepts(token).credential()).alias());
    assertNotEquals("ann", ((Claims) n2.accepts(link).credential()).alias());

    assertEquals(2, n2.write(n2.tokens.revokingAll("sso:ann").operation(), 0).join().size());
    heal();
    List.of(ann, token, lasting, impostor, link).forEach(one -> n1.refuses(one, "revoked"));
    n1.accepts(bob);
    n1.accepts(signOn("17", "ann", ADMIN));
  }

  @Test
  void aNewKeyEndsLinksButNoRecordedToken() {
    Issued token = n1.create(admin, WRITER);
    Issued link = n1.link(admin);
    heal();
    n2.accepts(link);
    sweep(n2);
    TokenHost renewed = cluster.start("n1", cluster.members.get("n1").store, 1, false);
    Issued fresh = renewed.link(renewed.ownUser("admin", ADMIN, null));
    for (TokenHost node : List.of(renewed, n2, cluster.start("n3"))) {
      node.accepts(token);
      node.accepts(fresh);
      node.refuses(link, "not signed");
    }
  }

  @Test
  void aNewIdEndsTheTokensOfANodeThatHasRunAloneAndTheRefusalSaysSo() {
    TokenCluster alone = new TokenCluster(1);
    TokenHost trial = alone.start("trial");
    Issued token = trial.create(trial.ownUser("admin", ADMIN, null), WRITER);
    TokenHost renamed = alone.start("n1", alone.members.remove("trial").store, 0, false);
    renamed.refuses(token, "another id");
    renamed.accepts(renamed.create(renamed.ownUser("admin", ADMIN, null), WRITER));
  }

  @Test
  void aRemovedNodeIssuesNothingMore() {
    Issued before = n1.create(admin, WRITER);
    heal();
    sweep(n2);
    cluster.cutOff.add("n1");
    cluster.members.get("n2").gossip.peerDown("n1");
    cluster.members.get("n2").gossip.remove("n1");
    n2.accepts(before);
    n2.refuses(n1.create(admin, ADMIN), "not signed");
  }

  @Test
  void aRestoredNodeRegainsRevocationsAndALostTokenEnds() {
    Issued revoked = n1.create(admin, WRITER);
    MemoryStore backup = cluster.members.get("n1").store.copy();
    n1.revoke(admin, revoked.id());
    Issued kept = n1.create(admin, WRITER);
    heal();
    cluster.cutOff.add("n1");
    Issued lost = n1.create(admin, WRITER);
    Issued linkOfLost = n2.link(n2.accepts(lost));
    cluster.run(90);
    cluster.cutOff.clear();
    TokenHost restored = cluster.start("n1", backup, 0, false);
    restored.ownUser("admin", ADMIN, null);
    heal();
    restored.refuses(revoked, "revoked");
    restored.accepts(kept);
    restored.refuses(lost, "record is missing");
    cluster.members.get("n1").turn(batch -> batch.increment("any", 1));
    heal();
    List.of(lost, linkOfLost).forEach(one -> n2.refuses(one, "record is missing"));
  }

  @Test
  void aTokenDoesNotWorkUnlistedForEver() {
    cluster.cutOff.add("n1");
    Issued token = n1.create(admin, WRITER);
    n2.accepts(token);
    cluster.pass(Validity.UNLISTED.plusSeconds(1));
    n2.refuses(token, "record is missing");
    heal();
    n2.accepts(token);
  }

  @Test
  void aThirdNodeCarriesTheRecords() {
    TokenHost third = cluster.start("third");
    cluster.cutOff.add("n2");
    Issued token = n1.create(admin, WRITER);
    n1.revoke(admin, token.id());
    cluster.run(5);
    assertEquals(n1.definitions.all(), third.definitions.all());
    cluster.cutOff.clear();
    cluster.cutOff.add("n1");
    cluster.run(60);
    n2.refuses(token, "revoked");
  }

  @Test
  void whatACopyIssuesWorksOnlyThereAndARestoreKeepsEarlierTokens() {
    Issued session = n1.session("ann", ADMIN, false);
    MemoryStore backup = cluster.members.get("n1").store.copy();
    TokenCluster elsewhere = new TokenCluster(2);
    elsewhere.pass(Duration.ofSeconds(30));
    TokenHost copy = elsewhere.start("n1", backup.copy(), 0, false);
    Caller ann = copy.accepts(session);
    for (var one :
        List.of(copy.session("a", ADMIN, false), copy.link(ann), copy.create(ann, ADMIN))) {
      copy.accepts(one);
      n1.refuses(one, "record is missing");
      n2.refuses(one, "a copy");
    }
    TokenHost restored = cluster.start("n1", backup, 0, false);
    n2.accepts(restored.link(restored.accepts(session)));
  }

  @Test
  void lastingLinksOutliveALogoutAndEndTogether() {
    Issued session = n1.session("ann", READER, true);
    Caller ann = n1.accepts(session);
    Issued link = n1.link(ann);
    Issued other = n1.link(n1.accepts(n1.session("bob", ADMIN, false)));
    assertEquals(2, n1.listed(admin).size());
    assertEquals(session.expires(), n1.create(ann, READER).expires());
    assertEquals(session.expires(), n1.link(n1.accepts(n1.session("cy", READER, false))).expires());
    n1.revoke(ann, session.id());
    cluster.pass(Duration.ofMinutes(40));
    heal();
    n2.accepts(link);

    Issued open = n1.session("ann", READER, true);
    n2.write(n2.tokens.revokingAll("sso:ann").operation(), 0).join();
    heal();
    List.of(link, open).forEach(one -> n1.refuses(one, "revoked"));
    n1.accepts(other);
    n1.accepts(n1.link(n1.accepts(n1.session("ann", READER, true))));
  }

  @Test
  void anUnboundTokenOfAnEarlierReleaseWorksUntilItsAccountIsRevoked() {
    var chain = ((Claims) n1.accepts(n1.session("ann", READER, false)).credential()).chain();
    Claims old = new Claims(chain, "ann", "", null, Set.of(READER), Rights.ALL, null, null);
    Issued session = SignedToken.sign(old, TokenCluster.keys("n1", 0));
    Issued link = n2.link(n2.accepts(session));
    n2.write(n2.tokens.revokingAll("sso:ann").operation(), 0).join();
    List.of(session, link).forEach(one -> n2.refuses(one, "revoked"));
  }
}
