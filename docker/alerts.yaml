# Alerting rules for Prometheus. The page "Monitoring" of the documentation shows how to load them; alerts-test.yaml tests them.
groups:
  - name: carabiner
    rules:
      - alert: CarabinerUnavailable
        # Not the errors of carabiner_requests_total: their series begin at the first count, which a rate misses.
        expr: >-
          sum by (job) (rate(carabiner_failures_total{target="cluster", code="unavailable"}[5m]))
          / (sum by (job) (rate(carabiner_requests_total{outcome="ok", op!="entity.request"}[5m]))
          + sum by (job) (rate(carabiner_failures_total{target="cluster"}[5m]))) > 0.01
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $value | humanizePercentage }} of requests fail with "unavailable"'
          description: The cluster has no quorum, or lock owners are not responding. See a member's dashboard or GET /v1/cluster.
      - alert: CarabinerMajorityLost
        expr: max by (job) (carabiner_raft_state{state=~"lost|parked"}) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The cluster has no quorum
          description: No lock is granted, renewed or released. A member's dashboard says what to do.
      - alert: CarabinerNotServing
        # Asks for the states that serve, so that a cluster that keeps changing among the others is caught too.
        expr: max by (job) (carabiner_raft_state{state=~"whole|degraded"}) == 0 unless on (job) ALERTS{alertname="CarabinerMajorityLost", alertstate="firing"}
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The cluster has not formed, or has no leader
          description: No lock is granted. Check that all members run and reach each other. A member's dashboard says what it waits for.
      - alert: CarabinerDown
        # Not "up == 0": service discovery drops the targets of deleted pods, and this file does not know the job's name.
        expr: (max by (job) (max_over_time(carabiner_build_info[1d])) unless on (job) carabiner_build_info) or on () absent(carabiner_build_info)
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: No member reports metrics
          description: All members are down, or Prometheus cannot scrape them. Its page of targets shows the error.
      - alert: CarabinerFileUnusable
        expr: carabiner_file_unusable == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} cannot use {{ $labels.setting }}'
          description: The previous contents stay in force, so a revoked token or key still works, and a restart may fail. The member's log has the reason.
      - alert: CarabinerCertificateExpiring
        expr: >-
          carabiner_certificate_expiry_timestamp_seconds - time() < clamp_max(
          (carabiner_certificate_expiry_timestamp_seconds - carabiner_certificate_start_timestamp_seconds) / 4, 30 * 86400)
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.subject }} in {{ $labels.setting }} of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}'
          description: After that, no client or member can connect. Renew it, as with carabiner init --renew.
      - alert: CarabinerTokenFilesDiffer
        expr: max by (job) (carabiner_token_files) > 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The members of {{ $labels.job }} accept different access tokens
          description: A revoked token may still work. carabiner cluster names the members.
      - alert: CarabinerRaftMemberMissing
        expr: min by (job) (carabiner_raft_members / carabiner_raft_members_required) < 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: A voter is missing
          description: The cluster still works, but may not survive another failure. Restart the member or start a new one.
      - alert: CarabinerJournalFailing
        expr: carabiner_journal_failing == 1 or increase(carabiner_journal_failures_total[5m]) > 2
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} cannot write to its data directory'
          description: The member does not vote meanwhile, and its log has the reason. Free space or repair the disk; it retries every 5 s. Keep the directory.
      - alert: CarabinerJournalSlow
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(carabiner_journal_sync_seconds_bucket[5m]))) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'Disk syncs of {{ $labels.instance }} take {{ $value | humanizeDuration }}'
          description: Each grant waits for a sync on a quorum. Move other writers off this disk, or use a faster one.
      - alert: CarabinerVoterSlow
        expr: max by (job, voter) (carabiner_raft_voter_slow) == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The disk of the voter {{ $labels.voter }} is slow'
          description: The cluster works around one slow disk, but every grant waits for it if another voter fails. Repair the disk, or move the member.
      - alert: CarabinerVoterStarved
        expr: max by (job, voter) (max_over_time(carabiner_raft_voter_starved[5m])) == 1
        labels: {severity: warning}
        annotations:
          summary: 'The voter {{ $labels.voter }} lacks processor time'
          description: A starved leader gives way, and may look healthy afterward. Raise its CPU limit, or move the member.
      - alert: CarabinerEntityStuck
        expr: carabiner_entity_oldest_step_seconds > 60
        labels: {severity: warning}
        annotations:
          summary: 'An entity of {{ $labels.entity }} at {{ $labels.instance }} has not finished a step for over a minute'
          description: Its key is not served, and its partition cannot move. The log of that member names the key and the step.
      - alert: CarabinerVoterWithoutDirectory
        # carabiner_journal_bytes is NaN without a data directory, so a cluster that has none stays quiet.
        expr: max by (job) ((carabiner_raft_members - carabiner_raft_members_durable) and carabiner_journal_bytes >= 0) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: A voter has no data directory
          description: A restart of all members may lose leases. "carabiner cluster" names the voter. Set data.dir there and restart it.
      - alert: CarabinerLoopLate
        expr: histogram_quantile(0.99, sum by (job, instance, loop, le) (rate(carabiner_loop_delay_seconds_bucket[5m]))) > 0.25
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The timers of {{ $labels.instance }} fire {{ $value | humanizeDuration }} late'
          description: The member is overloaded or pauses too often. If it stalls for 1.5 s, the others remove it from the ring.
      - alert: CarabinerSaturated
        # A member at its limit has calm moments, which must not reset the alert. The comparison drops NaN.
        expr: avg_over_time((carabiner_saturated >= 0)[5m:15s]) > 0.5
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} gets more acquires than it can serve'
          description: New acquires wait or are refused with too_many. Renewals and releases go first. Start fewer acquires at once, or add capacity.
      - alert: CarabinerDeadlock
        expr: sum by (job) (carabiner_deadlocks > 0)
        labels: {severity: critical}
        annotations:
          summary: Callers wait for each other
          description: '"carabiner deadlocks" names each lock and holder, and the command that ends it.'
      - alert: CarabinerLongWait
        expr: carabiner_oldest_wait_seconds > 300
        labels: {severity: warning}
        annotations:
          summary: 'A caller of {{ $labels.instance }} has waited {{ $value | humanizeDuration }} for a lock'
          description: Its holder may hang. "carabiner locks" shows who holds the locks that have waiters.
