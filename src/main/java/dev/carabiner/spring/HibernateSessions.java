package dev.carabiner.spring;

import jakarta.persistence.EntityManager;
import org.hibernate.Session;

/** Tells what JPA cannot. Loaded only with Hibernate. */
final class HibernateSessions {
    private HibernateSessions() {}

    /** Whether the context is known to have no entity. */
    static boolean isEmpty(EntityManager context) {
        return context.getDelegate() instanceof Session session
                && session.getStatistics().getEntityCount() == 0;
    }
}
