package io.parley.access;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Identifies the caller by the {@code Authorization} header: Basic (RFC 7617) with a user name and
 * password, or Bearer (RFC 6750) with a token. Thread-safe.
 */
public final class Authenticator {
  /** Begins every token that Parley has issued, and no JWT. */
  public static final String TOKEN_PREFIX = "parley_";

  private static final String BASIC = "basic";
  private static final String BEARER = "bearer";

  /** More than any name and password in base64; tokens have a bound of their own. */
  private static final int MAX_BASIC_CHARS = 4096;

  private final Users users;
  private final PasswordLogin passwords;
  private final Optional<TokenLogin> tokens;
  private volatile Function<String, Login> issuedTokenCheck =
      token ->
          new Login.Busy(
              "token: the node is still starting; retry in a moment, or ask another node");

  /**
   * @param tokens empty if JWTs are not accepted
   * @param clock the time by which tokens expire
   * @param nanos a monotonic clock
   */
  public Authenticator(
      Users users, Optional<TokenSettings> tokens, InstantSource clock, LongSupplier nanos) {
    this.users = users;
    this.passwords = new PasswordLogin(users, new SecureRandom(), nanos);
    this.tokens = tokens.map(settings -> new TokenLogin(settings, clock));
  }

  /** Sets the check of Parley's own tokens, which needs parts of the node that start later. */
  public void checkIssuedWith(Function<String, Login> check) {
    issuedTokenCheck = check;
  }

  /** The challenges of a 401 response, one per header line (RFC 9110, section 11.6.1). */
  public List<String> challenges() {
    String basic = "Basic realm=\"parley\", charset=\"UTF-8\"";
    return tokens.isPresent() ? List.of(basic, "Bearer realm=\"parley\"") : List.of(basic);
  }

  /**
   * Checks the credentials of a call.
   *
   * @param authorization the lines of the Authorization header
   * @param address where the call comes from
   */
  public Login login(List<String> authorization, String address) {
    if (authorization.isEmpty()) {
      return new Login.Missing();
    }
    if (authorization.size() > 1) {
      return new Login.Refused("Authorization: got %d, want one".formatted(authorization.size()));
    }
    String text = authorization.get(0).strip();
    int space = text.indexOf(' ');
    String scheme = (space < 0 ? text : text.substring(0, space)).toLowerCase(Locale.ROOT);
    String credentials = space < 0 ? "" : text.substring(space + 1).strip();
    if (scheme.equals(BASIC)) {
      return basic(credentials, address);
    }
    if (scheme.equals(BEARER) && credentials.startsWith(TOKEN_PREFIX)) {
      return issuedTokenCheck.apply(credentials);
    }
    if (scheme.equals(BEARER) && tokens.isPresent()) {
      return tokens.get().check(credentials);
    }
    return new Login.Refused(
        "Authorization: want Basic"
            + (tokens.isPresent()
                ? " or Bearer"
                : ", or Bearer with a token that Parley has issued"));
  }

  /** The user that a call claims to come from, if that user exists. Does not check the password. */
  public Optional<User> claimed(List<String> authorization) {
    String text = authorization.isEmpty() ? "" : authorization.get(0).strip();
    if (!text.regionMatches(true, 0, BASIC + " ", 0, BASIC.length() + 1)
        || text.length() > MAX_BASIC_CHARS) {
      return Optional.empty();
    }
    return decoded(text.substring(BASIC.length()).strip())
        .filter(both -> both.indexOf(':') >= 0)
        .flatMap(both -> users.find(both.substring(0, both.indexOf(':'))));
  }

  private Login basic(String credentials, String address) {
    Optional<String> text =
        credentials.length() > MAX_BASIC_CHARS ? Optional.empty() : decoded(credentials);
    int colon = text.map(t -> t.indexOf(':')).orElse(-1);
    if (colon < 0) {
      return new Login.Refused("Authorization: Basic wants name:password in base64 of UTF-8");
    }
    return passwords.check(
        text.get().substring(0, colon), text.get().substring(colon + 1), address);
  }

  private static Optional<String> decoded(String base64) {
    try {
      byte[] bytes = Base64.getDecoder().decode(base64);
      return Optional.of(
          StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (IllegalArgumentException | CharacterCodingException e) {
      return Optional.empty();
    }
  }
}
