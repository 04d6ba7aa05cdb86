package app;

import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.Query;

public interface OrderRepository extends JpaRepository<Order, String> {
    @Modifying
    @Query(value = "UPDATE orders SET token = :token WHERE id = :id AND token <= :token", nativeQuery = true)
    int fence(String id, long token);
}
