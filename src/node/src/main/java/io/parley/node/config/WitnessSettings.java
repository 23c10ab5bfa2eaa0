package io.parley.node.config;

import io.parley.head.HeadSignature;
import io.parley.tlog.VerifierKey;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The servers outside the cluster that cosign the heads of this node's logs. */
@NullMarked
public final class WitnessSettings {
  private static final int MAX_WITNESSES = 16;
  private static final Pattern WORD = Pattern.compile("[^,\\s]+");

  /** None by default. */
  public static final Setting<List<Witness>> WITNESSES =
      new Setting<>(
          "parley.tlog.witnesses",
          "",
          "up to "
              + MAX_WITNESSES
              + " pairs, separated by commas: a cosignature vkey (type 4), a space, and an http or"
              + " https URL without login or query; no name or key twice",
          "The external witnesses that cosign the heads of this node's logs.",
          WitnessSettings::parse,
          // Somebody may write a password into the URL, which is refused.
          true);

  static final List<Setting<?>> ALL = List.of(WITNESSES);

  /** A witness's key and its submission prefix, which has no final slash. */
  public record Witness(VerifierKey key, URI url) {}

  private WitnessSettings() {}

  private static List<Witness> parse(String text) {
    List<String> words = WORD.matcher(text).results().map(word -> word.group()).toList();
    Setting.require(words.size() % 2 == 0, "a URL after each vkey");
    Setting.require(words.size() / 2 <= MAX_WITNESSES, "fewer witnesses");
    List<Witness> witnesses = new ArrayList<>();
    for (int i = 0; i < words.size(); i += 2) {
      VerifierKey key = VerifierKey.parse(words.get(i));
      Setting.require(key.type() == VerifierKey.Type.COSIGNATURE, "a cosignature key");
      Setting.require(key.name().length() <= HeadSignature.MAX_SIGNER_CHARS, "a shorter name");
      for (Witness other : witnesses) {
        Setting.require(!other.key().name().equals(key.name()), "each name once");
        Setting.require(!Arrays.equals(other.key().publicKey(), key.publicKey()), "each key once");
      }
      witnesses.add(new Witness(key, url(words.get(i + 1))));
    }
    return List.copyOf(witnesses);
  }

  private static URI url(String text) {
    return Setting.httpUrl(text.replaceFirst("(/add-checkpoint)?/*$", ""));
  }
}
