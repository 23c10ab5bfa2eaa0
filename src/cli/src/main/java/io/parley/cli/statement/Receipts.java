package io.parley.cli.statement;

import io.parley.replica.Entry;
import io.parley.replica.EntryBody;
import io.parley.tlog.Policy;
import io.parley.tlog.ProvedEntry;
import io.parley.tlog.Receipt;
import io.parley.tlog.SignedNote;
import io.parley.tlog.VerificationException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Verifies many receipts against a policy. Receipts share their signed heads, so it checks the
 * signatures of each head only once. For one thread.
 */
final class Receipts {
  /** The cache of verified heads is emptied at this size, which bounds its memory. */
  private static final int MAX_HEADS = 10_000;

  /** An entry, and the head that proves it. */
  record Proved(Entry entry, Policy.Verified signed) {}

  private final Policy policy;
  private final Map<String, Receipts> sites = new TreeMap<>();
  private final Map<SignedNote, Policy.Verified> heads = new HashMap<>();

  Receipts(Policy policy) {
    this.policy = policy;
    policy.sites().forEach((name, keys) -> sites.put(name, new Receipts(keys)));
  }

  /**
   * Returns the entry of a receipt under the name of each site whose key has signed it. A renamed
   * site has one key under two names, and so appears twice.
   */
  Map<String, Entry> ofSites(String member, Receipt receipt) {
    Map<String, Entry> found = new TreeMap<>();
    sites.forEach(
        (name, its) -> its.ifSigned(member, receipt).ifPresent(one -> found.put(name, one)));
    return found;
  }

  /**
   * Verifies a receipt, which needs no body. The result is empty if the policy rejects its head.
   */
  Optional<Entry> ifSigned(String member, Receipt receipt) {
    try {
      heads.computeIfAbsent(receipt.note(), policy::verify);
    } catch (VerificationException e) {
      return Optional.empty();
    }
    return Optional.of(verify(member, receipt.toString(), false).entry());
  }

  /**
   * Verifies a receipt, which must have a body.
   *
   * @param member names the receipt in the message of a failure
   */
  Proved verify(String member, String text) {
    return verify(member, text, true);
  }

  Proved verify(String member, String text, boolean needsBody) {
    try {
      Receipt receipt = Receipt.parse(text);
      if (heads.size() >= MAX_HEADS) {
        heads.clear();
      }
      ProvedEntry proved =
          receipt.verifyUnder(heads.computeIfAbsent(receipt.note(), policy::verify));
      byte[] payload = proved.payload();
      if (payload == null && needsBody) {
        throw new VerificationException("the receipt has no body");
      }
      return new Proved(entry(receipt, payload), proved.signed());
    } catch (IllegalArgumentException | VerificationException e) {
      throw new VerificationException(member + ": " + e.getMessage());
    }
  }

  /**
   * Rebuilds the stored entry from the receipt's {@code extra} line, which alone has the identity
   * and the attributes in the form that a view reads.
   */
  private static Entry entry(Receipt receipt, byte @Nullable [] payload) {
    // The receipt's second line is "extra " and base64. It holds the header, and then the part of
    // the body that comes before the payload.
    String line = receipt.toString().split("\n", 3)[1];
    ByteBuffer extra =
        ByteBuffer.wrap(Base64.getDecoder().decode(line.substring("extra ".length())));
    Entry header = Entry.decode(next(extra));
    return payload == null
        ? header
        : new Entry(header.stamp(), header.header(), new EntryBody(next(extra), payload));
  }

  /**
   * Reads an item that begins with its length in two bytes. A char is Java's unsigned 16-bit
   * number.
   */
  private static byte[] next(ByteBuffer extra) {
    byte[] item = new byte[extra.getChar()];
    extra.get(item);
    return item;
  }
}
