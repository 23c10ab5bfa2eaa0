package io.parley.cli.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.merkle.Hash;

/**
 * A position in an input, which also identifies everything before it.
 *
 * @param hash a SHA-256 chain over the entries
 */
record Bookmark(long entries, String hash) {
  static final Bookmark START = new Bookmark(0, "");

  Bookmark after(String content) {
    return new Bookmark(entries + 1, sha256(hash + content));
  }

  static String sha256(String text) {
    return Hash.sha256(text.getBytes(UTF_8)).hex();
  }
}
