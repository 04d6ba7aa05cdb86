package dev.carabiner.spring;

import jakarta.persistence.EntityManager;
import org.hibernate.engine.spi.SessionImplementor;

/** Tells what JPA cannot. Loaded only with Hibernate. */
final class HibernateSessions {
    private HibernateSessions() {}

    /** Whether the context is known to have neither an entity nor a connection. */
    static boolean isUnused(EntityManager context) {
        try {
            return context.getDelegate() instanceof SessionImplementor session
                    && session.getStatistics().getEntityCount() == 0
                    && !session.getJdbcCoordinator().getLogicalConnection().isPhysicallyConnected();
        } catch (LinkageError otherVersion) {
            return false;
        }
    }
}
