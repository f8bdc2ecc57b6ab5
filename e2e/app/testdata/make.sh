#!/bin/sh
# Makes the files of this folder. Needs ffmpeg, heif-enc and exiftool.
set -e
cd "$(dirname "$0")"
ff() { ffmpeg -v error -y "$@"; }
tag() { exiftool -q -overwrite_original "$@"; }

# Red in the top left quarter, blue elsewhere.
ff -f lavfi -i 'color=blue:s=96x64,drawbox=w=48:h=32:c=red:t=fill' -frames:v 1 corner.png
heif-enc corner.png -o corner.heic
heif-enc -A corner.png -o corner.avif
tag -SerialNumber=SERIAL7 -GPSLatitude=0.5 -GPSLongitude=-30 corner.heic corner.avif
ff -i corner.png -lossless 1 turned.webp
tag -Orientation#=6 turned.webp
ff -i corner.png -s 6x4 corner.bmp
rm corner.png

ff -f lavfi -i 'color=red:s=16x16:r=5:d=0.4,hue=h=600*t' -plays 0 -f apng moving.png
ff -f lavfi -i "color=s=64x64,format=rgba,geq=r=0:g=0:b=0:a='255*between(X,24,39)*between(Y,24,39)'" \
  -frames:v 1 ink.png
ff -f lavfi -i color=green:s=96x64:r=2:d=2 -f lavfi -i sine=d=2:r=8000 -c:v libx265 -tag:v hvc1 \
  -x265-params log-level=none:info=0 -b:a 4k hevc.mov
# Written to a pipe, a WebM file has no length, like a browser's recording.
ff -f lavfi -i sine=d=3.5 -b:a 6k -live 1 -f webm - > endless-sound.webm
ff -f lavfi -i color=green:s=96x64:r=4:d=3.5 -c:v libvpx -live 1 -f webm - > endless-video.webm
