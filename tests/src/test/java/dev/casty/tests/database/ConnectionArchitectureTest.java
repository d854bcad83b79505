package dev.casty.tests.database;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.casty.depth.Slow;
import java.sql.Connection;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Ensures that no code can obtain a database connection that the {@code Connector} hasn't checked. */
@Slow
class ConnectionArchitectureTest {
    private static final String ROOT = "dev.casty.postgres";
    private static final String CONNECTOR = ROOT + ".database.Connector";
    private static final String CHECKED = ROOT + ".database.DatabaseConnection";

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages(ROOT, "dev.casty.journal.tool");

    /** Returns the classes that call, or refer to, one of the given methods. */
    private static List<String> usersOf(Predicate<AccessTarget.CodeUnitAccessTarget> methods) {
        return CLASSES.stream()
                .flatMap(each -> each.getCodeUnitAccessesFromSelf().stream())
                .filter(each -> methods.test(each.getTarget()))
                .map(JavaAccess::getOriginOwner)
                .map(JavaClass::getName)
                .distinct()
                .toList();
    }

    private static boolean isInChecked(AccessTarget method) {
        return method.getOwner().getName().equals(CHECKED);
    }

    @Test
    void onlyTheConnectorObtainsAJdbcConnection() {
        assertThat(usersOf(method -> method.getRawReturnType().isAssignableTo(Connection.class)
                        && !method.getOwner().getName().startsWith(ROOT)))
                .containsExactly(CONNECTOR);
    }

    /** The other two callers of {@code restrict} can only add to the condition. */
    @Test
    void onlyTheConnectorWrapsAConnectionAndItSetsAServerCondition() {
        assertThat(usersOf(method -> isInChecked(method) && method.getName().equals("wrap")))
                .containsExactly(CONNECTOR);
        assertThat(usersOf(method -> isInChecked(method) && method.getName().equals("restrict")))
                .containsExactlyInAnyOrder(CONNECTOR, CHECKED, "dev.casty.postgres.database.IdentitySequence");
    }

    @Test
    void aCheckedConnectionDoesNotExposeItsJdbcConnection() {
        assertThat(CLASSES.get(CHECKED).getMethods())
                .isNotEmpty()
                .noneMatch(each -> each.getRawReturnType().isAssignableTo(Connection.class));
    }
}
