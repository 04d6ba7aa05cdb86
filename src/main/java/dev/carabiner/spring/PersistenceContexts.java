package dev.carabiner.spring;

import jakarta.persistence.EntityManager;
import jakarta.persistence.metamodel.EntityType;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/** Looks at the JPA persistence contexts that are open on this thread. Loaded only with JPA. */
final class PersistenceContexts {
    private static final boolean HAS_HIBERNATE =
            ClassUtils.isPresent("org.hibernate.Session", PersistenceContexts.class.getClassLoader());

    private PersistenceContexts() {}

    /** Whether one that outlasts transactions, as that of open-in-view does, may have entities. */
    static boolean ofTheRequestHasEntities() {
        return open(holder -> !holder.isSynchronizedWithTransaction()).anyMatch(PersistenceContexts::mayHaveEntities);
    }

    /** Whether one that Spring has opened for a caller with {@code SUPPORTS} or {@code NOT_SUPPORTED} may have entities. */
    static boolean ofTheCallerHasEntities() {
        return open(EntityManagerHolder::isSynchronizedWithTransaction).anyMatch(PersistenceContexts::mayHaveEntities);
    }

    /** Whether one of them manages an argument, or an element of one. */
    static boolean manageAny(@Nullable Object[] arguments) {
        return open(_ -> true).anyMatch(context -> flatten(arguments).anyMatch(value -> manages(context, value)));
    }

    private static boolean mayHaveEntities(EntityManager context) {
        return !HAS_HIBERNATE || !HibernateSessions.isEmpty(context);
    }

    private static Stream<EntityManager> open(Predicate<EntityManagerHolder> wanted) {
        return TransactionSynchronizationManager.getResourceMap().values().stream()
                .filter(EntityManagerHolder.class::isInstance)
                .map(EntityManagerHolder.class::cast)
                .filter(wanted)
                .flatMap(PersistenceContexts::contextOf)
                .filter(EntityManager::isOpen);
    }

    private static Stream<EntityManager> contextOf(EntityManagerHolder holder) {
        try {
            return Stream.of(holder.getEntityManager());
        } catch (IllegalStateException none) {
            return Stream.empty(); // From Spring 7 on, a holder may have only a stateless session.
        }
    }

    private static Stream<?> flatten(@Nullable Object[] arguments) {
        return Stream.of(arguments)
                .map(ObjectUtils::unwrapOptional)
                .flatMap(PersistenceContexts::elements)
                .filter(Objects::nonNull);
    }

    private static Stream<?> elements(@Nullable Object argument) {
        if (argument instanceof Collection<?> collection) {
            return collection.stream();
        }
        return argument instanceof Object[] array ? Stream.of(array) : Stream.of(argument);
    }

    /** For anything but an entity, {@code contains} throws, and may mark the transaction for a rollback. */
    private static boolean manages(EntityManager context, Object value) {
        return context.getMetamodel().getEntities().stream()
                        .map(EntityType::getJavaType)
                        .filter(type -> type != null && type != Map.class) // Envers has entities without a class.
                        .anyMatch(type -> type.isInstance(value))
                && context.contains(value);
    }
}
