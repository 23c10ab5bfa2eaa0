package io.parley.node.token;

import io.parley.crdt.InvalidInputException;
import io.parley.json.JsonLibrary;
import io.parley.node.state.DefinitionService;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.replica.internal.kind.Definition;
import io.parley.tlog.VerifierKey;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/**
 * Reads and writes the replicated records of tokens and revocations. Thread-safe.
 *
 * <p>Each record is a {@link Definition} whose name is a {@link TokenId}. There are four forms:
 *
 * <ul>
 *   <li>{@link #TOKEN} with the members "claims", "sha256" and "signer" is an API token, or the
 *       record that a caller's lasting links share.
 *   <li>{@link #TOKEN} with the member "run" says that a node's run belongs to this installation;
 *       see {@link Runs}.
 *   <li>{@link #REVOCATION} with an empty object ends one token, and those issued with it.
 *   <li>{@link #REVOCATION} with the member "account" ends all tokens of one of that account's
 *       {@link Generations}.
 * </ul>
 *
 * <p>Deleting a token's record would not be enough to revoke it. A node accepts a token whose
 * record has yet to arrive, and the resolution of a fork may write the record again. So a
 * revocation is a cell of its own, which nothing deletes until its token has expired.
 */
final class Records {
  static final String TOKEN = "token";
  static final String REVOCATION = "token-revocation";

  /**
   * The records at one moment. The maps leave out what is revoked; only API tokens have hashes and
   * signers.
   *
   * @param source the definitions from which it was read
   * @param hashes the ids of tokens, by the hash of their text
   * @param revoked the ids of revoked tokens and of revoked {@link Generations}
   * @param ended the revoked generations alone
   * @param runs the {@link Runs} that a record shows to be this installation's. The value is the
   *     epoch second at which the run's own record expires. It is 0 if there is none, and only a
   *     token's record names the run. That record goes when the token is revoked, so the run must
   *     still write its own for its links and sessions
   */
  record Snapshot(
      List<Definition> source,
      Map<TokenId, Claims> tokens,
      Map<String, TokenId> hashes,
      Map<TokenId, VerifierKey> signers,
      Set<TokenId> revoked,
      List<Generations.Ended> ended,
      Map<Long, Long> runs) {
    boolean isRevoked(Claims claims) {
      return claims.dependsOn(revoked) || Generations.predates(claims, ended);
    }

    /** Revoked generations never expire, so they count towards no limit. */
    int revokedTokens() {
      return revoked.size() - ended.size();
    }
  }

  private final Tokens.Parts parts;
  private volatile Snapshot known = read(List.of());

  Records(Tokens.Parts parts) {
    this.parts = parts;
  }

  /** Reads the store if a definition has changed. */
  @SuppressWarnings("ReferenceEquality") // Unchanged definitions are the same list.
  Snapshot now() {
    List<Definition> all = parts.definitions().all();
    Snapshot snapshot = known;
    if (snapshot.source() != all) {
      snapshot = read(all);
      known = snapshot;
    }
    return snapshot;
  }

  /** As of the last read. */
  Snapshot known() {
    return known;
  }

  private static Snapshot read(List<Definition> all) {
    Set<TokenId> revoked =
        all.stream()
            .filter(one -> one.kind().equals(REVOCATION))
            .flatMap(one -> id(one).stream())
            .collect(Collectors.toSet());
    // A token's revocation is an empty object, and a generation's names its account.
    List<Generations.Ended> ended =
        all.stream()
            .filter(one -> one.kind().equals(REVOCATION) && !one.json().equals("{}"))
            .map(one -> new Generations.Ended(ClaimsJson.parse(one.json()), one.time()))
            .toList();
    Map<Long, Long> runs = new HashMap<>();
    Snapshot snapshot =
        new Snapshot(all, new HashMap<>(), new HashMap<>(), new HashMap<>(), revoked, ended, runs);
    for (Definition one : all) {
      if (one.kind().equals(TOKEN)) {
        JsonObject json = ClaimsJson.parse(one.json());
        if (json.get("run") instanceof JsonNumber run) {
          // A run writes a further record when it needs a later expiry, so the latest counts.
          id(one)
              .ifPresent(
                  id -> runs.merge(run.longValue(), id.expires().getEpochSecond(), Math::max));
        }
        // A revoked token can still have a record, as when it was issued at the other side of a
        // split, with a token that this side had revoked.
        ClaimsJson.read(json.get("claims"))
            .filter(claims -> !snapshot.isRevoked(claims))
            .ifPresent(claims -> addToken(snapshot, claims, json));
      }
    }
    return snapshot;
  }

  /** Enters a token's record into the maps of a snapshot that is being built. */
  private static void addToken(Snapshot snapshot, Claims claims, JsonObject json) {
    snapshot.tokens().put(claims.id(), claims);
    if (claims.binding() != null) {
      snapshot.runs().putIfAbsent(claims.binding().run(), 0L);
    }
    if (claims.id().kind() == TokenId.Kind.API) {
      snapshot.hashes().put(json.getString("sha256", ""), claims.id());
      signer(json).ifPresent(key -> snapshot.signers().put(claims.id(), key));
    }
  }

  private static Optional<VerifierKey> signer(JsonObject record) {
    try {
      return Optional.of(VerifierKey.parse(record.getString("signer", "")));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Empty for another feature's definition, and for an id of a later release. */
  static Optional<TokenId> id(Definition record) {
    try {
      return record.kind().equals(TOKEN) || record.kind().equals(REVOCATION)
          ? Optional.of(TokenId.parse(record.name()))
          : Optional.empty();
    } catch (InvalidInputException e) {
      return Optional.empty();
    }
  }

  /**
   * Commits a token's record. {@link Issuer} has checked the limits on their number.
   *
   * @param hash of the token's text; empty for the shared record of links, which has no text
   */
  void add(Claims claims, String hash) {
    JsonObject json =
        JsonLibrary.PROVIDER
            .createObjectBuilder()
            .add("claims", ClaimsJson.write(claims))
            .add("sha256", hash)
            .add("signer", parts.keys().publicKeys().log().toString())
            .build();
    commit(
        parts.definitions().putting(TOKEN, claims.id().text(), json.toString(), Integer.MAX_VALUE));
  }

  /**
   * Returns a write that ends all tokens of these accounts, and gives the ids of the recorded ones.
   * It revokes those by their ids. It also revokes each account's present generation, which reaches
   * the tokens of which this node has no record: sessions, links, and what a node that is cut off
   * goes on issuing.
   */
  Write<Set<TokenId>> revokingAll(List<String> accounts) {
    Snapshot now = now();
    var own =
        now.tokens().values().stream().filter(one -> accounts.stream().anyMatch(one::belongsTo));
    Write<Set<TokenId>> recorded = revoking(own.map(Claims::id).collect(Collectors.toSet()));
    Operation<Set<TokenId>> all =
        batch -> {
          for (String account : accounts) {
            String name = Generations.current(account, now).text();
            var json = JsonLibrary.PROVIDER.createObjectBuilder().add("account", account);
            DefinitionService.record(batch, REVOCATION, name, json.build().toString());
          }
          return recorded.operation().stage(batch);
        };
    return parts.cells().removing(all);
  }

  /**
   * Returns a write that revokes these tokens. It also deletes their records, and those of the
   * tokens that were issued with them. Storage limits do not apply to it, so a full node can still
   * revoke.
   */
  Write<Set<TokenId>> revoking(Set<TokenId> ids) {
    List<Claims> ended =
        now().tokens().values().stream().filter(one -> one.dependsOn(ids)).toList();
    return parts
        .cells()
        .removing(
            batch -> {
              ids.forEach(id -> DefinitionService.record(batch, REVOCATION, id.text(), "{}"));
              ended.forEach(one -> DefinitionService.record(batch, TOKEN, one.id().text(), null));
              return ids;
            });
  }

  void delete(List<Definition> old) {
    commit(
        parts
            .cells()
            .removing(
                batch -> {
                  old.forEach(one -> DefinitionService.record(batch, one.kind(), one.name(), null));
                  return old;
                }));
  }

  void commit(Write<?> write) {
    try {
      parts.writer().submit(write.operation(), write.bytes()).join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
