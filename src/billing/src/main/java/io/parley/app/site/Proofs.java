package io.parley.app.site;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.parley.app.site.proto.Item;
import io.parley.app.site.proto.Page;
import io.parley.app.site.proto.SignedHead;
import io.parley.app.site.proto.SiteKey;
import io.parley.crdt.Origin;
import io.parley.entry.Original;
import io.parley.head.Head;
import io.parley.head.HeadSignature;
import io.parley.head.KeyNames;
import io.parley.head.LogTiles;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.Stamp;
import io.parley.retention.internal.Originals;
import io.parley.tlog.TiledTree;
import io.parley.tlog.TreeHead;
import io.parley.tlog.VerifierKey;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Proves that the entries in a page of a site link are in the sender's signed log. The sender adds
 * a signed head of each log, and a Merkle inclusion path for each entry. Neighbouring paths end in
 * the same hashes, so each item holds only the hashes that differ from the previous path. The
 * receiver rebuilds and verifies the paths.
 */
public final class Proofs {
  private Proofs() {}

  /** The log of one head, and the last path in it. */
  private static final class Log {
    final int index;
    final TiledTree tree;
    List<Hash> path = List.of();

    Log(int index, TiledTree tree) {
      this.index = index;
      this.tree = tree;
    }
  }

  /**
   * Adds entries that have a body.
   *
   * @param heads gives a head that covers an origin's entries
   */
  public static void add(
      Page.Builder page, List<Entry> entries, Function<Origin, Head> heads, LogTiles tiles) {
    Map<Origin, Log> logs = new HashMap<>();
    for (Entry entry : entries) {
      Log log =
          logs.computeIfAbsent(
              entry.origin(),
              origin -> {
                Head head = heads.apply(origin);
                page.addHeads(signed(head));
                return new Log(page.getHeadsCount() - 1, tiles.tree(origin, head.size()));
              });
      List<Hash> path = log.tree.inclusion(entry.sequence()).path();
      int shared = sharedEnd(path, log.path);
      log.path = path;
      ByteBuffer own = ByteBuffer.allocate((path.size() - shared) * Hash.SIZE);
      path.subList(0, path.size() - shared).forEach(hash -> own.put(hash.bytes()));
      page.addItems(
          Item.newBuilder()
              .setHead(log.index)
              .setVersion(entry.version())
              .setTimestamp(entry.timestamp())
              .setSequence(entry.sequence())
              .setStream(entry.stream())
              .setMediaType(entry.mediaType())
              .setPrefix(UnsafeByteOperations.unsafeWrap(entry.salt()))
              .setPayload(UnsafeByteOperations.unsafeWrap(entry.payload()))
              .setShared(shared)
              .setPath(UnsafeByteOperations.unsafeWrap(own.array())));
    }
  }

  private static int sharedEnd(List<Hash> one, List<Hash> other) {
    int shared = 0;
    while (shared < Math.min(one.size(), other.size())
        && one.get(one.size() - 1 - shared).equals(other.get(other.size() - 1 - shared))) {
      shared++;
    }
    return shared;
  }

  private static SignedHead signed(Head head) {
    HeadSignature signature = head.signature();
    return SignedHead.newBuilder()
        .setOrigin(head.origin().toString())
        .setSize(head.size())
        .setRoot(Wire.bytes(head.root()))
        .setSigner(signature.signer())
        .setCustodian(signature.role() == HeadSignature.Role.CUSTODIAN)
        .setKey(ByteString.copyFrom(signature.key().publicKey()))
        .setSignature(ByteString.copyFrom(signature.bytes()))
        .build();
  }

  /** The key that has signed a head, under the name by which a policy trusts it. */
  public static SiteKey signer(SignedHead head) {
    Origin origin = Origin.parse(head.getOrigin());
    return head.getCustodian()
        ? SiteKey.newBuilder()
            .setSigner("custodian " + Origin.requireNodeId(head.getSigner()))
            .setVkey(key(head).toString())
            .build()
        : SiteKey.newBuilder()
            .setSigner(origin.node())
            .setVkey(key(head).withName(KeyNames.node(origin.node())).toString())
            .build();
  }

  private static VerifierKey key(SignedHead head) {
    return new VerifierKey(
        KeyNames.log(Origin.parse(head.getOrigin())),
        VerifierKey.Type.SIGNATURE,
        head.getKey().toByteArray());
  }

  /**
   * The page's entries. It does not check whose keys have signed them.
   *
   * @throws IllegalArgumentException if one is malformed, or its proof is wrong
   */
  public static List<Original> verify(Page page) {
    List<Proved> heads = page.getHeadsList().stream().map(Proved::new).toList();
    List<Original> originals = new ArrayList<>();
    for (Item item : page.getItemsList()) {
      if (item.getHead() < 0 || item.getHead() >= heads.size()) {
        throw new IllegalArgumentException(
            "head: got %d, want one of the page".formatted(item.getHead()));
      }
      originals.add(heads.get(item.getHead()).next(item));
    }
    return originals;
  }

  /** A head with a valid signature, and the last path to it. */
  private static final class Proved {
    private final Origin origin;
    private final TreeHead head;
    private final int keyId;
    private final byte[] signature;
    private byte[] path = new byte[0];

    Proved(SignedHead signed) {
      VerifierKey key = key(signed);
      origin = Origin.parse(signed.getOrigin());
      head = new TreeHead(key.name(), signed.getSize(), Wire.hash(signed.getRoot()));
      keyId = key.id();
      signature = signed.getSignature().toByteArray();
      if (!key.verifies(head.text(), signature)) {
        throw new IllegalArgumentException("The head of " + origin + " has a wrong signature");
      }
    }

    Original next(Item item) {
      int own = item.getPath().size();
      long shared = Integer.toUnsignedLong(item.getShared()) * Hash.SIZE;
      if (own % Hash.SIZE != 0 || shared > path.length) {
        throw new IllegalArgumentException("path: got a wrong length");
      }
      byte[] whole = Arrays.copyOf(item.getPath().toByteArray(), own + (int) shared);
      System.arraycopy(path, path.length - (int) shared, whole, own, (int) shared);
      path = whole;
      Entry entry =
          Originals.entry(
              new Stamp(origin, item.getVersion(), item.getTimestamp()),
              item.getSequence(),
              item.getStream(),
              item.getMediaType(),
              item.getPrefix().toByteArray(),
              item.getPayload().toByteArray());
      Original original = new Original(entry, head.size(), whole, keyId, signature);
      if (!original.root().equals(head.root())) {
        throw new IllegalArgumentException(
            "Entry %s/%d is not in its signed log".formatted(origin, item.getSequence()));
      }
      return original;
    }
  }
}
