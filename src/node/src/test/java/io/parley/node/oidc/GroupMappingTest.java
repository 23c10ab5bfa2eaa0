package io.parley.node.oidc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Rights;
import io.parley.access.RightsFormat;
import io.parley.access.Role;
import io.parley.crdt.InvalidInputException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GroupMappingTest {
  private static final GroupMapping MAPPING =
      new GroupMapping(
          """
          it: parley-admin; finance: parley-reader; ops: parley-monitor;
          york: parley-writer readStreams=york appendStreams=york;
          leeds: parley-reader, parley-writer readStreams=leeds, prices appendStreams=leeds;
          returns: parley-corrector appendStreams=returns;
          """);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          finance other | READER    |
          it york       | ADMIN     |
          finance york  | WRITER    | readStreams=** readNames=* appendStreams=york
          ops york      | WRITER    | readStreams=york appendStreams=york
          york leeds    | WRITER    | readStreams=york,leeds,prices appendStreams=york,leeds
          york returns  | CORRECTOR | readStreams=york appendStreams=returns
          """)
  void groupsCombine(String groups, Role role, String rights) {
    assertEquals(
        Optional.of(new Grant(Set.of(role), RightsFormat.parse(rights))),
        MAPPING.grant(List.of(groups.split(" ", -1))));
  }

  @Test
  void twoGroupsAllowOnlyWhatOneOfThemAllows() {
    List<Grant> grants = new ArrayList<>();
    for (Role role : Role.values()) {
      grants.add(new Grant(Set.of(role), Rights.ALL));
      for (String name : role == Role.ADMIN ? List.<String>of() : List.of("a", "b")) {
        Rights rights =
            RightsFormat.parse(
                "readStreams=X appendStreams=X readNames=X writeNames=X".replace("X", name));
        grants.add(new Grant(Set.of(role), rights));
        grants.add(new Grant(Set.copyOf(List.of(role, Role.MONITOR)), rights));
      }
    }
    for (Grant one : grants) {
      assertEquals(actions(one), actions(Grant.combine(List.of(one))));
      for (Grant other : grants) {
        Set<String> excess = actions(Grant.combine(List.of(one, other)));
        excess.removeAll(actions(one));
        excess.removeAll(actions(other));
        assertEquals(Set.of(), excess, () -> one + " and " + other);
      }
    }
  }

  private static Set<String> actions(Grant grant) {
    Set<String> actions = new HashSet<>();
    Rights rights = grant.rights();
    for (Role role : Role.values()) {
      boolean held = grant.roles().stream().anyMatch(one -> one.includes(role));
      boolean writes = role.includes(Role.WRITER);
      for (String name : held ? List.of("a", "b", "c") : List.<String>of()) {
        Map.of(
                " stream ", writes ? rights.mayAppend(name) : rights.mayReadStream(name),
                " name ",
                    writes
                        ? role == Role.WRITER && rights.mayWriteName(name)
                        : rights.mayReadName(name))
            .forEach(
                (kind, allowed) -> {
                  if (allowed) {
                    actions.add(role + kind + name);
                  }
                });
      }
    }
    return actions;
  }

  @ParameterizedTest
  @ValueSource(strings = {"/shops/York", "Domain Users", "CN=Staff,DC=example", "urn:x:Staff"})
  void aGroupMatchesByItsExactName(String group) {
    GroupMapping mapping = new GroupMapping(group + ": parley-reader");
    assertTrue(mapping.grant(List.of(group)).isPresent());
    assertEquals(Optional.empty(), mapping.grant(List.of(group + "s", group.substring(1))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a=parley-reader                    | want a group and roles
          a: reader                          | got the role "reader"
          a: parley-reader b: parley-admin   | is no list
          a: parley-reader; readStreams=x    | want a group and roles
          a: parley-admin readStreams=x      | cannot be restricted
          a: parley-reader; a: parley-writer | already has a rule
          """)
  void anInvalidRuleIsExplained(String rules, String cause) {
    String message =
        assertThrows(InvalidInputException.class, () -> new GroupMapping(rules)).getMessage();
    assertTrue(message.startsWith("parley.oidc.groups") && message.contains(cause), message);
  }
}
