# Alerts of a Systole cluster, for Prometheus (rule_files). docs/how-to/monitoring.md has a runbook for each alert.
# Every node reports the state of the whole cluster, so most rules take the maximum over all nodes.
groups:
  - name: systole
    rules:
      - alert: SystoleNodeSilent
        expr: 'up{job="systole"} == 0'
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} cannot be scraped'
          runbook: docs/how-to/monitoring.md#systolenodesilent
      - alert: SystoleStateOld
        expr: 'systole_state_age_seconds > 30'
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} cannot read its own state'
          runbook: docs/how-to/monitoring.md#systolestateold
      - alert: SystoleProblem
        expr: 'max by (cluster, code, severity) (systole_problems) > 0'
        for: 2m
        annotations:
          summary: 'The status reports {{ $labels.code }}'
          runbook: docs/how-to/monitoring.md#systoleproblem
      - alert: SystoleNoQuorum
        expr: 'ha_cluster_corosync_quorate == 0'
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.instance }} has no quorum'
          runbook: docs/how-to/monitoring.md#systolenoquorum
      - alert: SystoleNoSpareNode
        expr: 'max by (cluster) (systole_quorum_margin) == 0 and max by (cluster) (ha_cluster_corosync_quorum_votes{type="total_votes"}) < max by (cluster) (ha_cluster_corosync_quorum_votes{type="expected_votes"})'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'A node is missing; one more node failure will cause quorum loss'
          runbook: docs/how-to/monitoring.md#systolenosparenode
      - alert: SystoleNodeOffline
        expr: 'max by (cluster, node) (ha_cluster_pacemaker_nodes{status="online"}) == 0'
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.node }} is offline'
          runbook: docs/how-to/monitoring.md#systolenodeoffline
      - alert: SystoleNodeUnclean
        expr: 'max by (cluster, node) (ha_cluster_pacemaker_nodes{status="unclean"} and on (cluster, instance) ha_cluster_corosync_quorate == 1) == 1'
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.node }} is unclean and may still be running resources'
          runbook: docs/how-to/monitoring.md#systolenodeunclean
      - alert: SystoleNodeStandby
        expr: 'max by (cluster, node) (ha_cluster_pacemaker_nodes{status="standby"}) == 1'
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.node }} is in standby'
          runbook: docs/how-to/monitoring.md#systolenodestandby
      - alert: SystoleMaintenance
        expr: 'max by (cluster) (systole_maintenance_age_seconds) > 14400'
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: 'The cluster has been in maintenance for {{ $value | humanizeDuration }}'
          runbook: docs/how-to/monitoring.md#systolemaintenance
      - alert: SystoleNodeMaintenance
        expr: 'max by (cluster, node) (systole_node_maintenance_age_seconds) > 14400'
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.node }} has been in maintenance for {{ $value | humanizeDuration }}'
          runbook: docs/how-to/monitoring.md#systolenodemaintenance
      - alert: SystoleServiceDown
        expr: 'max by (cluster, resource) (systole_resource_running) == 0 and max by (cluster, resource) (systole_resource_wanted) == 1'
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.resource }} is not running on any node'
          runbook: docs/how-to/monitoring.md#systoleservicedown
      - alert: SystoleServiceFailed
        expr: 'max by (cluster, resource) (ha_cluster_pacemaker_resources{status=~"failed|blocked"}) == 1'
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.resource }} has failed and has not been recovered'
          runbook: docs/how-to/monitoring.md#systoleservicefailed
      - alert: SystoleServiceUnmanaged
        expr: 'max by (cluster, resource) (ha_cluster_pacemaker_resources{managed="false",status="active"}) == 1'
        for: 4h
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.resource }} is unmanaged'
          runbook: docs/how-to/monitoring.md#systoleserviceunmanaged
      - alert: SystoleFailuresRise
        expr: 'max by (cluster, node, resource) (delta(ha_cluster_pacemaker_fail_count[1h])) >= 3'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.resource }} fails repeatedly on {{ $labels.node }}'
          runbook: docs/how-to/monitoring.md#systolefailuresrise
      - alert: SystoleOperationSlow
        expr: 'systole_operation_duration_seconds / systole_operation_timeout_seconds > 0.8'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.operation }} of {{ $labels.resource }} takes {{ $value | humanizePercentage }} of its timeout'
          runbook: docs/how-to/monitoring.md#systoleoperationslow
      - alert: SystoleFencingFails
        expr: 'max by (cluster, node) (increase(systole_fencing_total{outcome=~"failed|unknown"}[15m])) > 0'
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: '{{ $labels.node }} could not be fenced'
          runbook: docs/how-to/monitoring.md#systolefencingfails
      - alert: SystoleFencingDisabled
        expr: 'min by (cluster) (ha_cluster_pacemaker_stonith_enabled) == 0'
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: 'Fencing is disabled'
          runbook: docs/how-to/monitoring.md#systolefencingdisabled
      - alert: SystoleNetworkLost
        expr: 'max by (cluster, node) (systole_networks_lost) > 0'
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.node }} is unreachable on at least one network'
          runbook: docs/how-to/monitoring.md#systolenetworklost
      - alert: SystoleClockWrong
        expr: 'abs(systole_clock_offset_seconds) > 5'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: 'The clock of {{ $labels.instance }} is {{ $value }} s off'
          runbook: docs/how-to/monitoring.md#systoleclockwrong
      - alert: SystolePauses
        expr: 'increase(systole_pause_seconds_total[10m]) > 5'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: '{{ $labels.instance }} has long or frequent process pauses'
          runbook: docs/how-to/monitoring.md#systolepauses
      - alert: SystoleElections
        expr: 'max by (cluster) (increase(systole_elections_total[30m])) > 3'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: 'Leader elections are too frequent'
          runbook: docs/how-to/monitoring.md#systoleelections
      - alert: SystoleLeftoverMove
        expr: 'max by (cluster) (systole_leftover_constraints) > 0'
        for: 1h
        labels: {severity: info}
        annotations:
          summary: 'A move or ban has left a constraint behind'
          runbook: docs/how-to/monitoring.md#systoleleftovermove
      - alert: SystoleFailover
        expr: 'max by (cluster, cause) (increase(systole_failover_duration_seconds_count{phase="total"}[10m])) > 0'
        for: 0m
        labels: {severity: info}
        annotations:
          summary: 'Services were recovered after the failure of a {{ $labels.cause }}'
          runbook: docs/how-to/monitoring.md#systolefailover
