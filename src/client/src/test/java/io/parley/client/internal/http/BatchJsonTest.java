package io.parley.client.internal.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.client.EntryIdentity;
import io.parley.client.internal.operation.Append;
import io.parley.client.internal.operation.CollectionType;
import io.parley.client.internal.operation.Condition;
import io.parley.client.internal.operation.Expiry;
import io.parley.client.internal.operation.Operation;
import io.parley.client.internal.operation.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class BatchJsonTest {
  private static final Value VALUE = new Value("text/plain", "hi".getBytes(UTF_8));

  private static String json(Operation... operations) {
    return new String(BatchJson.lines(List.of(operations)), UTF_8).replace('"', '\'');
  }

  @Test
  void numbersKeepAllTheirDigits() {
    assertEquals(
        """
        {'op':'increment','name':'a\\'b','by':'9223372036854775807'}
        {'op':'decrement','name':'c','by':'9223372036854775808'}
        {'op':'decrement','name':'c','by':'2','atLeast':'-1'}
        {'op':'raise','name':'m','value':'-3'}
        """,
        json(
            new Operation.Add("a\"b", Long.MAX_VALUE),
            new Operation.Add("c", Long.MIN_VALUE),
            new Operation.Subtract("c", 2, -1),
            new Operation.Raise("m", -3)));
  }

  @Test
  void valuesHaveTheirConditionsAndExpiries() {
    Expiry minute = new Expiry.After(Duration.ofMinutes(1));
    assertEquals(
        """
        {'op':'put','name':'r','base64':'aGk=','mediaType':'text/plain','ifMatch':'s','expires':'PT1M'}
        {'op':'add','name':'s','member':'a','ifNoneMatch':'*','expires':'1970-01-01T00:00:00Z'}
        {'op':'putEntry','name':'m','entry':'k','base64':'aGk=','mediaType':'text/plain'}
        {'op':'removeEntry','name':'m','entry':'k','replaces':'v'}
        """,
        json(
            new Operation.Put("r", VALUE, new Condition.Unchanged("s"), minute),
            new Operation.PutElement(
                CollectionType.SET,
                "s",
                "a",
                Optional.empty(),
                Condition.ABSENT,
                new Expiry.At(Instant.EPOCH)),
            new Operation.PutElement(
                CollectionType.MAP, "m", "k", Optional.of(VALUE), Condition.NONE, Expiry.NEVER),
            new Operation.RemoveElement(
                CollectionType.MAP, "m", "k", new Condition.Replacing("v"))));
  }

  @Test
  void aPayloadIsTextOnlyIfThatKeepsItsBytes() {
    EntryIdentity numbered = new EntryIdentity(Optional.empty(), Optional.of("till"), 7);
    assertEquals(
        """
        {'op':'append','text':'hi','mediaType':'text/plain','key':'own'}
        {'op':'append','base64':'/w==','mediaType':'a/b','stream':'s','entryKey':'k','source':'till','sourceSequence':7}
        """,
        json(
            Append.plain("text/plain", VALUE.bytes()).withIdempotencyKey("own"),
            new Append(
                "s",
                "a/b",
                new byte[] {-1},
                Optional.of("k"),
                Optional.of(numbered),
                Optional.empty())));
  }
}
