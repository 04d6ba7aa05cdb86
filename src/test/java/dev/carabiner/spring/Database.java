package dev.carabiner.spring;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.util.UUID;
import javax.sql.DataSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.TransactionTemplate;

/** The beans for a table of accounts in memory, with JPA and transactions as Spring Boot sets them up. */
@EnableTransactionManagement(proxyTargetClass = true)
class Database {
    @Entity(name = "Account")
    public static class Account {
        @Id
        private String id = "";

        private long balance;

        public String getId() {
            return id;
        }

        public long getBalance() {
            return balance;
        }

        public void add(long amount) {
            balance += amount;
        }
    }

    /** Reads and writes accounts without JPA, as another process would. */
    record Rows(JdbcClient database) {
        /** Creates an empty account, and returns its id. */
        String open() {
            String id = UUID.randomUUID().toString();
            database.sql("INSERT INTO account (id, balance) VALUES (?, 0)")
                    .param(id)
                    .update();
            return id;
        }

        void add(String id, long amount) {
            database.sql("UPDATE account SET balance = balance + ? WHERE id = ?")
                    .params(amount, id)
                    .update();
        }

        long balance(String id) {
            return database.sql("SELECT balance FROM account WHERE id = ?")
                    .param(id)
                    .query(Long.class)
                    .single();
        }
    }

    @Bean
    DataSource dataSource() {
        return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }

    @Bean
    Rows rows(DataSource source) {
        return new Rows(JdbcClient.create(source));
    }

    @Bean
    LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource source) {
        HibernateJpaVendorAdapter hibernate = new HibernateJpaVendorAdapter();
        hibernate.setGenerateDdl(true);
        LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
        factory.setDataSource(source);
        factory.setJpaVendorAdapter(hibernate);
        factory.setManagedTypes(PersistenceManagedTypes.of(Account.class.getName()));
        return factory;
    }

    /** From Spring 7 on, the factory offers one too. */
    @Bean
    @Primary
    EntityManager entityManager(EntityManagerFactory factory) {
        return SharedEntityManagerCreator.createSharedEntityManager(factory);
    }

    @Bean
    PlatformTransactionManager transactionManager(EntityManagerFactory factory) {
        return new JpaTransactionManager(factory);
    }

    @Bean
    TransactionTemplate transactions(PlatformTransactionManager manager) {
        return new TransactionTemplate(manager);
    }
}
