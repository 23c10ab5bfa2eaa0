package io.parley.node.head;

import io.parley.crdt.Origin;
import io.parley.head.Head;
import io.parley.head.LogTiles;
import io.parley.head.PrunedException;
import io.parley.merkle.Hash;
import io.parley.node.config.WitnessSettings.Witness;
import io.parley.node.head.WitnessHttp.Response;
import io.parley.tlog.NoteSignature;
import io.parley.tlog.VerifierKey;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Asks one outside witness to cosign heads, by the C2SP tlog-witness protocol. For one thread. */
final class WitnessClient {
  private static final String FORKED = "the log may have forked, or its database was set back";

  /** The witness responds, but gives no cosignature for this log. */
  static final class RefusedException extends Exception {
    private static final long serialVersionUID = 1;

    RefusedException(String message) {
      super(message);
    }
  }

  private final VerifierKey key;
  private final URI url;
  private final WitnessHttp http;
  private final LogTiles tiles;

  /**
   * The size that the witness last cosigned. It is not stored, as a 409 response tells the right
   * one.
   */
  private final Map<Origin, Long> sizes = new HashMap<>();

  WitnessClient(Witness witness, WitnessHttp http, LogTiles tiles) {
    this.key = witness.key();
    this.url = URI.create(witness.url() + "/add-checkpoint");
    this.http = http;
    this.tiles = tiles;
  }

  /**
   * Returns a verified cosignature.
   *
   * @throws IOException if the witness is unavailable
   */
  byte[] submit(Head head) throws IOException, InterruptedException, RefusedException {
    long old = Math.min(sizes.getOrDefault(head.origin(), 0L), head.size());
    Response response = http.post(url, request(old, head));
    // A 409 tells the size that the witness last cosigned. Try once more, with a proof from that.
    if (response.status() == 409 && response.body().strip().matches("[0-9]{1,18}")) {
      long size = Long.parseLong(response.body().strip());
      if (size > head.size()) {
        throw new RefusedException(
            "The witness has cosigned %s entries, more than this node has signed; %s"
                .formatted(size, FORKED));
      }
      if (size != old) {
        sizes.put(head.origin(), size);
        response = http.post(url, request(size, head));
      }
    }
    requireSuccess(response.status(), head);
    sizes.put(head.origin(), head.size());
    return cosignature(response.body(), head);
  }

  /**
   * Builds a request: the size {@code old} that the witness has last cosigned, the proof that the
   * head extends the log of that size, an empty line, and the signed head.
   */
  private String request(long old, Head head) throws RefusedException {
    StringBuilder body = new StringBuilder("old " + old + "\n");
    if (old > 0 && old < head.size()) {
      for (Hash hash : proof(old, head)) {
        body.append(Base64.getEncoder().encodeToString(hash.bytes())).append('\n');
      }
    }
    // The head is sent without its cosignatures, because a witness need not accept more than
    // 16 signatures.
    return body.append('\n').append(head.only(one -> !one.role().cosigns()).note()).toString();
  }

  private List<Hash> proof(long old, Head head) throws RefusedException {
    try {
      return tiles.tree(head.origin(), head.size()).consistency(old).path();
    } catch (PrunedException e) {
      // Forget the size, so that the next attempt starts from 0. That succeeds if the
      // witness's operator has reset the log meanwhile.
      sizes.remove(head.origin());
      throw new RefusedException(
          "The witness last cosigned %s entries, and retention has pruned the hashes that link that head; ask its operator to reset this log"
              .formatted(old));
    }
  }

  private static void requireSuccess(int status, Head head) throws IOException, RefusedException {
    if (status == 200) {
      return;
    }
    String register = "register it with the vkey " + head.signature().key();
    throw new RefusedException(
        switch (status) {
          case 400 -> "The witness rejected the request as invalid (400)";
          case 403 -> "The witness does not trust this log's key (403); " + register;
          case 404 -> "The witness does not know this log (404); check the URL, or " + register;
          // In version 1.0.0 of the protocol, 409 also means another root for the same size.
          case 409, 422 ->
              "The head is inconsistent with the witness's last one (%s); %s"
                  .formatted(status, FORKED);
          default -> throw new IOException("The witness responded with status " + status);
        });
  }

  private byte[] cosignature(String body, Head head) throws RefusedException {
    for (String line : body.strip().lines().toList()) {
      NoteSignature found;
      try {
        found = NoteSignature.parse(line);
      } catch (IllegalArgumentException e) {
        throw new RefusedException("The response is not a list of cosignatures; check the URL");
      }
      if (found.isBy(key)) {
        if (!key.verifies(head.text(), found.signature())) {
          throw new RefusedException(
              "The witness's cosignature is invalid; check its key in parley.tlog.witnesses");
        }
        // A cosignature begins with its time, in eight bytes.
        if (ByteBuffer.wrap(found.signature()).getLong() == 0) {
          throw new RefusedException("The witness's cosignature has no time");
        }
        return found.signature();
      }
    }
    throw new RefusedException(
        "The response has no cosignature by the configured key; check parley.tlog.witnesses");
  }
}
