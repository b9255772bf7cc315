# Scrapes a Teahouse cluster. Each process serves /metrics at its --status address and requires the status token.
global: {scrape_interval: 10s, evaluation_interval: 10s}
rule_files: [alerts.yaml]
scrape_configs:
  - job_name: teahouse
    honor_labels: true # teahouse_peers_* have a role label of their own
    authorization: {credentials_file: /keys/cluster/status.token}
    static_configs:
      - {targets: ["node-1:7780", "node-2:7780", "node-3:7780"], labels: {role: node}}
      - {targets: ["gateway-1:7780", "gateway-2:7780"], labels: {role: gateway}}
