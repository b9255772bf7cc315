apiVersion: v2
name: teahouse
description: Gateways, sharded game nodes and their registry, for Sichuan mahjong and your own games
type: application
version: 0.4.0
appVersion: latest
