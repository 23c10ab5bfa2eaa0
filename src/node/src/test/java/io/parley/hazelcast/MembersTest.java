package io.parley.hazelcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.impl.MemberImpl;
import com.hazelcast.version.MemberVersion;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MembersTest {
  @ParameterizedTest
  @CsvSource({"4-19, 19", "90-90, 90", "none, 0"})
  void aMemberWithAnotherProtocolIsReportedWithItsVersion(String stated, int version)
      throws Exception {
    Member other =
        new MemberImpl.Builder(new Address("127.0.0.1", 1))
            .version(MemberVersion.UNKNOWN)
            .uuid(new UUID(0, 2))
            .attributes(Map.of(Members.NODE_ATTRIBUTE, "n2", Members.PROTOCOL_ATTRIBUTE, stated))
            .build();
    Members members = new Members("n1");
    TransportFixture.Seen seen = new TransportFixture.Seen();
    members.subscribe(seen);
    members.update(Set.of(other));
    assertFalse(members.isCompatible("n2"));
    members.update(Set.of());

    assertEquals(List.of("n2 speaks " + version, "down n2"), List.copyOf(seen.events));
  }
}
