# Unit tests of the alerts: promtool test rules docker/alerts-test.yaml
# Each test lists all alerts that fire, so it also shows that the others stay quiet. One sample is one minute.
rule_files: [alerts.yaml]
tests:
  - name: a healthy cluster without data directories
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_raft_state{job="a", instance="1", state="whole"}', values: 1x60}
      - {series: 'carabiner_raft_state{job="a", instance="1", state="lost"}', values: 0x60}
      - {series: 'carabiner_raft_members{job="a", instance="1"}', values: 3x60}
      - {series: 'carabiner_raft_members_required{job="a", instance="1"}', values: 3x60}
      - {series: 'carabiner_raft_members_durable{job="a", instance="1"}', values: 0x60}
      - {series: 'carabiner_journal_bytes{job="a", instance="1"}', values: NaN+0x60}
      - {series: 'carabiner_file_unusable{job="a", instance="1", setting="auth.tokens"}', values: 0x60}
    promql_expr_test:
      - expr: &firing count without (alertstate) (ALERTS{alertstate="firing"})
        eval_time: 45m
        exp_samples: []

  - name: stuck in forming, until it serves
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_raft_state{job="a", instance="1", state="whole"}', values: 0x5 1x5}
      - {series: 'carabiner_raft_state{job="a", instance="1", state="forming"}', values: 1x5 0x5}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m, exp_samples: []}
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="CarabinerNotServing", severity="critical", job="a"}', value: 1}
      - {expr: *firing, eval_time: 6m, exp_samples: []}

  - name: stuck in silent, until it serves
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_raft_state{job="a", instance="1", state="whole"}', values: 0x5 1x5}
      - {series: 'carabiner_raft_state{job="a", instance="1", state="silent"}', values: 1x5 0x5}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m, exp_samples: []}
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="CarabinerNotServing", severity="critical", job="a"}', value: 1}
      - {expr: *firing, eval_time: 6m, exp_samples: []}

  - name: changing between silent and lost
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_raft_state{job="a", instance="1", state="whole"}', values: 0x6}
      - {series: 'carabiner_raft_state{job="a", instance="1", state="silent"}', values: 1 0 1 0 1 0 1}
      - {series: 'carabiner_raft_state{job="a", instance="1", state="lost"}', values: 0 1 0 1 0 1 0}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="CarabinerNotServing", severity="critical", job="a"}', value: 1}

  - name: one member is forming while another serves
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_raft_state{job="a", instance="1", state="degraded"}', values: 1x9}
      - {series: 'carabiner_raft_state{job="a", instance="2", state="degraded"}', values: 0x9}
      - {series: 'carabiner_raft_state{job="a", instance="2", state="forming"}', values: 1x9}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}

  - name: lost raises one alert
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_raft_state{job="a", instance="1", state="whole"}', values: 0x9}
      - {series: 'carabiner_raft_state{job="a", instance="1", state="lost"}', values: 1x9}
    promql_expr_test:
      - expr: *firing
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="CarabinerMajorityLost", severity="critical", job="a"}', value: 1}

  - name: parked raises one alert
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_raft_state{job="a", instance="1", state="whole"}', values: 0x9}
      - {series: 'carabiner_raft_state{job="a", instance="1", state="parked"}', values: 1x9}
    promql_expr_test:
      - expr: *firing
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="CarabinerMajorityLost", severity="critical", job="a"}', value: 1}

  - name: all members of one cluster go down, one after the other
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x2 stale}
      - {series: 'carabiner_build_info{job="a", instance="2"}', values: 1x5 stale _x3 1x5}
      - {series: 'carabiner_build_info{job="b", instance="3"}', values: 1x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 5m, exp_samples: []}
      - expr: *firing
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="CarabinerDown", severity="critical", job="a"}', value: 1}
      - {expr: *firing, eval_time: 11m, exp_samples: []}

  - name: the only cluster goes down, and stays down for more than a day
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x2 stale}
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="CarabinerDown", severity="critical", job="a"}', value: 1}
      - expr: *firing
        eval_time: 25h
        exp_samples:
          - {labels: '{alertname="CarabinerDown", severity="critical"}', value: 1}

  - name: a token file is broken for a moment, then for long
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_file_unusable{job="a", instance="1", setting="auth.tokens"}', values: 0 1 0 1x5 0}
    promql_expr_test:
      - {expr: *firing, eval_time: 2m, exp_samples: []}
      - expr: *firing
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="CarabinerFileUnusable", severity="warning", job="a", instance="1", setting="auth.tokens"}', value: 1}
      - {expr: *firing, eval_time: 9m, exp_samples: []}

  - name: requests begin to fail
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_requests_total{job="a", instance="1", outcome="ok"}', values: 0+100x20}
      - {series: 'carabiner_failures_total{job="a", instance="1", target="cluster", code="unavailable"}', values: 0x9 10+10x10}
      # The store of entities is down, which is no fault of the cluster.
      - {series: 'carabiner_failures_total{job="a", instance="1", target="entity", code="unavailable"}', values: 0+100x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="CarabinerUnavailable", severity="critical", job="a"}', value: 1}

  - name: the first failures of a member come between two scrapes
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_requests_total{job="a", instance="1", outcome="ok"}', values: 0+100x20}
      - {series: 'carabiner_requests_total{job="a", instance="1", outcome="unavailable"}', values: _x9 40x10}
      - {series: 'carabiner_failures_total{job="a", instance="1", target="cluster", code="unavailable"}', values: 0x8 40x10}
    promql_expr_test:
      - expr: *firing
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="CarabinerUnavailable", severity="critical", job="a"}', value: 1}
      - {expr: *firing, eval_time: 16m, exp_samples: []}

  - name: a voter is missing
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_raft_members{job="a", instance="1"}', values: 2x20}
      - {series: 'carabiner_raft_members_required{job="a", instance="1"}', values: 3x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 11m
        exp_samples:
          - {labels: '{alertname="CarabinerRaftMemberMissing", severity="warning", job="a"}', value: 1}

  - name: the journal fails
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_journal_failing{job="a", instance="1"}', values: 0 0 1x5}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m, exp_samples: []}
      - expr: *firing
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="CarabinerJournalFailing", severity="critical", job="a", instance="1"}', value: 1}

  - name: the journal fails again and again, but never at a scrape
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_journal_failing{job="a", instance="1"}', values: 0x9}
      - {series: 'carabiner_journal_failures_total{job="a", instance="1"}', values: 0+1x9}
    promql_expr_test:
      - expr: *firing
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="CarabinerJournalFailing", severity="critical", job="a", instance="1"}', value: 1}

  - name: a voter has no data directory
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_raft_members{job="a", instance="1"}', values: 3x40}
      - {series: 'carabiner_raft_members_durable{job="a", instance="1"}', values: 2x40}
      - {series: 'carabiner_journal_bytes{job="a", instance="1"}', values: 100x40}
    promql_expr_test:
      - {expr: *firing, eval_time: 29m, exp_samples: []}
      - expr: *firing
        eval_time: 31m
        exp_samples:
          - {labels: '{alertname="CarabinerVoterWithoutDirectory", severity="warning", job="a"}', value: 1}

  - name: syncs become slow
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_journal_sync_seconds_bucket{job="a", instance="1", le="0.1"}', values: 0+60x9 540x10}
      - {series: 'carabiner_journal_sync_seconds_bucket{job="a", instance="1", le="1"}', values: 0+60x20}
      - {series: 'carabiner_journal_sync_seconds_bucket{job="a", instance="1", le="+Inf"}', values: 0+60x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 18m
        exp_samples:
          - {labels: '{alertname="CarabinerJournalSlow", severity="warning", job="a", instance="1"}', value: 1}

  - name: two members name a slow voter
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_raft_voter_slow{job="a", instance="1", voter="node-3"}', values: _x5 1x3 stale}
      - {series: 'carabiner_raft_voter_slow{job="a", instance="2", voter="node-3"}', values: _x5 1x3 stale}
    promql_expr_test:
      - {expr: *firing, eval_time: 5m, exp_samples: []}
      - expr: *firing
        eval_time: 7m
        exp_samples:
          - {labels: '{alertname="CarabinerVoterSlow", severity="warning", job="a", voter="node-3"}', value: 1}
      - {expr: *firing, eval_time: 10m, exp_samples: []}

  - name: a voter is starved for a moment
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_raft_voter_starved{job="a", instance="1", voter="node-3"}', values: 0x5 1 0x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 5m, exp_samples: []}
      - expr: *firing
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="CarabinerVoterStarved", severity="warning", job="a", voter="node-3"}', value: 1}
      - {expr: *firing, eval_time: 13m, exp_samples: []}

  - name: timers become late
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_loop_delay_seconds_bucket{job="a", instance="1", loop="locks", le="0.25"}', values: 0+60x9 540x10}
      - {series: 'carabiner_loop_delay_seconds_bucket{job="a", instance="1", loop="locks", le="1"}', values: 0+60x20}
      - {series: 'carabiner_loop_delay_seconds_bucket{job="a", instance="1", loop="locks", le="+Inf"}', values: 0+60x20}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 18m
        exp_samples:
          - {labels: '{alertname="CarabinerLoopLate", severity="warning", job="a", instance="1", loop="locks"}', value: 1}

  - name: one burst passes, and then a member is saturated most of the time
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_saturated{job="a", instance="1"}', values: 0x4 1 1 0x4 1 1 1 0 1 1 1 0 0x10}
    promql_expr_test:
      - {expr: *firing, eval_time: 9m, exp_samples: []}
      - expr: *firing
        eval_time: 19m
        exp_samples:
          - {labels: '{alertname="CarabinerSaturated", severity="warning", job="a", instance="1"}', value: 1}
      - {expr: *firing, eval_time: 25m, exp_samples: []}

  - name: a deadlock, whose waits grow old
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_deadlocks{job="a", instance="1"}', values: 0 0 1x8}
      - {series: 'carabiner_oldest_wait_seconds{job="a", instance="1"}', values: 0 0+60x9}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m, exp_samples: []}
      - expr: *firing
        eval_time: 8m
        exp_samples:
          - {labels: '{alertname="CarabinerDeadlock", severity="critical", job="a"}', value: 1}
          - {labels: '{alertname="CarabinerLongWait", severity="warning", job="a", instance="1"}', value: 1}

  - name: an entity whose handler hangs
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_entity_oldest_step_seconds{job="a", instance="1", entity="accounts"}', values: 0 20 80 140 0}
    promql_expr_test:
      - {expr: *firing, eval_time: 1m, exp_samples: []}
      - expr: *firing
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="CarabinerEntityStuck", severity="warning", job="a", instance="1", entity="accounts"}', value: 1}

  - name: certificates of two years and of two hours near their ends, and token files that differ
    interval: 1m
    input_series:
      - {series: 'carabiner_build_info{job="a", instance="1"}', values: 1x60}
      - {series: 'carabiner_token_files{job="a", instance="1"}', values: 2x60}
      - {series: 'carabiner_certificate_start_timestamp_seconds{serial="long"}', values: -60000000x60}
      - {series: 'carabiner_certificate_expiry_timestamp_seconds{serial="long"}', values: 2592900x60}
      - {series: 'carabiner_certificate_start_timestamp_seconds{serial="short"}', values: -4500x60}
      - {series: 'carabiner_certificate_expiry_timestamp_seconds{serial="short"}', values: 2700x60}
    promql_expr_test:
      - {expr: *firing, eval_time: 14m, exp_samples: []}
      - expr: *firing
        eval_time: 17m
        exp_samples:
          - {labels: '{alertname="CarabinerCertificateExpiring", severity="warning", serial="long"}', value: 1}
          - {labels: '{alertname="CarabinerCertificateExpiring", severity="warning", serial="short"}', value: 1}
          - {labels: '{alertname="CarabinerTokenFilesDiffer", severity="warning", job="a"}', value: 1}
