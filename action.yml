# SPDX-License-Identifier: Apache-2.0
name: Faultline review
description: Simulates failures of the Kafka clusters that a change touches, and fails for new weaknesses
inputs:
  paths:
    description: Files and folders, one in each line
    default: .
  base:
    description: The revision to compare with. Without one, every weakness counts
    default: ${{ github.event.pull_request.base.sha || github.event.merge_group.base_sha || github.event.before }}
outputs:
  sarif:
    description: The file for github/codeql-action/upload-sarif
    value: ${{ steps.review.outputs.sarif }}
  patch:
    description: The file with the repairs
    value: ${{ steps.review.outputs.patch }}
runs:
  using: composite
  steps:
    - id: python
      uses: actions/setup-python@v7
      with:
        python-version: "3.15"
        update-environment: false
    - name: Install Faultline, unless it is on the PATH
      shell: bash
      env:
        PYTHON: ${{ steps.python.outputs.python-path }}
      run: |
        if command -v faultline; then exit; fi
        cd "$GITHUB_ACTION_PATH"
        bin=$RUNNER_TEMP/faultline/bin
        "$PYTHON" -m venv "${bin%/bin}"
        "$bin/pip" install --quiet docs/faultline_sim-*.whl
        echo "$bin" >>"$GITHUB_PATH"
    - name: Review
      id: review
      shell: bash
      env:
        PATHS: ${{ inputs.paths }}
        BASE: ${{ inputs.base }}
      run: |
        out=$(mktemp -d "$RUNNER_TEMP/review.XXXXXX")
        options=(--sarif "$out/review.sarif" --markdown "$out/review.md" --patch "$out/review.patch")
        if [[ $BASE == *[!0]* ]]; then  # the first push of a branch has only zeros
          if ! git rev-parse --quiet --verify --end-of-options "$BASE^{commit}" >/dev/null; then
            git fetch --quiet --depth=1 --end-of-options origin "${BASE#origin/}" && BASE=$(git rev-parse FETCH_HEAD)
          fi
          options+=("--base=$BASE")
        fi
        printf 'sarif=%s\npatch=%s\n' "$out/review.sarif" "$out/review.patch" >>"$GITHUB_OUTPUT"
        mapfile -t paths < <(grep . <<<"$PATHS")
        status=0
        faultline review "${options[@]}" -- "${paths[@]}" || status=$?
        [[ ! -f $out/review.md ]] || cat "$out/review.md" >>"$GITHUB_STEP_SUMMARY"
        exit $status
